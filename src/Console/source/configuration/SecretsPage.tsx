import { allOf } from "../api/objects";
import { to } from "../app/route";
import { usersOf } from "../change/secrets";
import { PageHeading, Panel } from "../components/Page";
import { create } from "./actions";
import { ObjectTable } from "./ObjectTable";

const namesOf = (titles: readonly string[]) => [...new Set(titles.map((title) => title.split("/")[1]))].join(", ");

export function SecretsPage() {
  return (
    <>
      <PageHeading title="Secrets" offers={create("New secret", to("new", "Secret"))}>
        Passwords and keys for agents. Nobody can read them back.
      </PageHeading>
      <Panel title="All secrets" look="bare">
        <ObjectTable
          rows={allOf("secret")}
          empty="There are none."
          columns={[
            { title: "Keys", cell: ({ spec }) => Object.keys(spec.values).sort().join(", ") },
            { title: "Used by", cell: ({ name }) => namesOf(usersOf({ secret: name })) || <span class="faint">nothing</span> },
          ]}
        />
      </Panel>
    </>
  );
}
