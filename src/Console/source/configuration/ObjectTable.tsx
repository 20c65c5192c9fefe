import { declared, kindOf, nameOf, type Declared } from "../api/objects";
import { Notes, Reading } from "../components/Page";
import type { Offer } from "../components/question";
import { Table, type Column } from "../components/Table";
import { objectOffers } from "./actions";

/** Objects by their names, each to be changed, labelled or deleted. */
export function ObjectTable<T extends { object: Declared }>({
  rows,
  columns,
  empty,
  offers = () => [],
}: {
  rows: readonly T[];
  columns: readonly Column<T>[];
  empty: string;
  /** What can be done with this kind besides. */
  offers?: (rows: readonly T[]) => readonly Offer[];
}) {
  if (!declared.value) return <Reading />;
  return (
    <Table
      rows={rows}
      nameOf={({ object }) => `${kindOf(object)} ${nameOf(object)}`}
      empty={empty}
      columns={[
        {
          title: "Name",
          cell: ({ object }) => (
            <>
              {nameOf(object)} <Notes object={object} />
            </>
          ),
        },
        ...columns,
      ]}
      offers={(chosen) => [...offers(chosen), ...objectOffers(chosen.map(({ object }) => object))]}
    />
  );
}
