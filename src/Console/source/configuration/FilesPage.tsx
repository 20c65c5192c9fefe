import { allOf } from "../api/objects";
import { to } from "../app/route";
import { PageHeading, Panel } from "../components/Page";
import { create } from "./actions";
import { ObjectTable } from "./ObjectTable";

export function FilesPage() {
  const usersOf = (file: string, path: string) =>
    allOf("resource")
      .filter(({ spec }) => spec.files.includes(file) || Object.values(spec.parameters).includes(path))
      .map(({ name }) => name)
      .join(", ");
  return (
    <>
      <PageHeading title="Files" offers={create("New file", to("new", "File"))}>
        Files are kept identical on all hosts, and are written before the resources that need them start.
      </PageHeading>
      <Panel title="All files" look="bare">
        <ObjectTable
          rows={allOf("file")}
          empty="There are none."
          columns={[
            { title: "Path", cell: ({ spec }) => spec.path },
            { title: "Content", cell: ({ spec }) => spec.content.case ?? "" },
            { title: "Needed by", cell: ({ name, spec }) => usersOf(name, spec.path) || <span class="faint">nothing</span> },
          ]}
        />
      </Panel>
    </>
  );
}
