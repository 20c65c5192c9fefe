import { declared } from "../api/objects";
import { resources } from "../api/status";
import { to } from "../app/route";
import { create } from "../configuration/actions";
import { NodeLinks } from "../node/NodeLinks";
import { FoldIcon } from "../components/icons";
import { StateBadge } from "../components/Badge";
import { Notes, PageHeading, Panel } from "../components/Page";
import { Table, type Column } from "../components/Table";
import { count } from "../components/words";
import { resourceOffers } from "./actions";
import { isDatabase, natureOf } from "./database";
import { fitting, opened } from "./filter";
import { FilterBar } from "./FilterBar";
import { alone, placesOf, promotedOn, displayStateOf, titleOfWhole, wholes, wholesOf, type Whole } from "./whole";

/** With more resources than this, groups are closed at first. */
const openMax = 40;

type Row = Whole & { isOpen?: boolean };

const columns: Column<Row>[] = [
  { title: "Resource", cell: (row) => <Name row={row} /> },
  { title: "State", cell: (row) => <State row={row} /> },
  { title: "Runs on", cell: (row) => <NodeLinks names={placesOf(row)} promoted={promotedOn(row)} /> },
  {
    title: "Agent",
    minor: true,
    cell: ({ kind, members }) => <span class="faint">{kind === "group" ? `group of ${members.length}` : natureOf(members[0]!)}</span>,
  },
  { title: "Notes", minor: true, cell: (row) => <RowNotes row={row} /> },
];

/** All resources, to search them and to act on one or on several. */
export function ResourcesPage() {
  const shown = fitting();
  // A group stands for all its members, also for those that do not fit.
  const groups = new Map(wholes.value.map((whole) => [whole.name, whole]));
  const rows = wholesOf(shown).flatMap((whole): Row[] => {
    if (whole.kind === "resource") return [whole];
    const isOpen = opened.value.get(whole.name) ?? shown.length <= openMax;
    return [{ ...groups.get(whole.name)!, isOpen }, ...(isOpen ? whole.members.map(alone) : [])];
  });
  return (
    <>
      <PageHeading title="Resources" offers={[...create("Add a resource", to("add")), ...create("New group", to("new", "Group"))]} />
      <FilterBar shown={shown.length} />
      <Panel title="All resources" look="bare">
        <Table
          rows={rows}
          nameOf={({ name }) => name}
          columns={columns}
          offers={resourceOffers}
          empty={resources.value.length === 0 ? "There are none yet." : "No resource fits."}
        />
      </Panel>
    </>
  );
}

function Name({ row: { kind, name, members, isOpen } }: { row: Row }) {
  if (kind === "resource")
    return (
      <a class={members[0]?.group ? "member" : "single"} href={to(kind, name)}>
        {name}
      </a>
    );
  return (
    <span class="group">
      <button
        type="button"
        class="icon"
        aria-label={`Members of ${name}`}
        aria-expanded={isOpen}
        onClick={() => (opened.value = new Map(opened.value).set(name, !isOpen))}
      >
        <FoldIcon />
      </button>
      <a href={to(kind, name)}>{name}</a>
    </span>
  );
}

/** A database's labels are the recipe's own; the role and lag of its members say more. */
function RowNotes({ row }: { row: Whole }) {
  const database = row.members.find(isDatabase);
  if (row.kind === "group" || !database) return <Notes object={declared.value?.get(titleOfWhole(row))} />;
  const members = database.instances.filter((one) => one.detail).map((one) => `${one.node}: ${one.detail}`);
  return <span class="faint">{members.join("; ")}</span>;
}

function State({ row }: { row: Whole }) {
  const failures = row.members.flatMap((one) => one.failures).reduce((sum, one) => sum + one.count, 0);
  return (
    <>
      <StateBadge displayState={displayStateOf(row)} />
      {failures > 0 && (
        <>
          {" "}
          <span class="tag uneasy">{count(failures, "failure")}</span>
        </>
      )}
    </>
  );
}
