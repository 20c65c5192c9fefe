import { allOf, declared, nameOf } from "../api/objects";
import { to } from "../app/route";
import { differencesOf } from "../manifest/differences";
import { PageHeading, Panel } from "../components/Page";
import { create } from "./actions";
import { ObjectTable } from "./ObjectTable";

export function SecretsPage() {
  const uses = [...(declared.value?.values() ?? [])].flatMap((object) =>
    differencesOf(undefined, object)
      .filter(({ path }) => path.endsWith(".secret"))
      .map(({ after }) => ({ secret: after, user: nameOf(object) })),
  );
  const usersOf = (name: string) => [...new Set(uses.filter(({ secret }) => secret === name).map(({ user }) => user))].join(", ");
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
            { title: "Used by", cell: ({ name }) => usersOf(name) || <span class="faint">nothing</span> },
          ]}
        />
      </Panel>
    </>
  );
}
