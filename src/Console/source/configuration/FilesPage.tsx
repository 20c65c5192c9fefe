import { allOf } from "../api/objects";
import { to } from "../app/route";
import { StateBadge } from "../components/Badge";
import { aged, ofSeverity } from "../components/displayState";
import { PageHeading, Panel } from "../components/Page";
import { problems } from "../problems/problems";
import { create } from "./actions";
import { ObjectTable } from "./ObjectTable";

function FileProblems({ file }: { file: string }) {
  const own = problems.value.filter(({ about }) => about?.kind === "File" && about.name === file);
  if (own.length === 0) return <span class="faint">none reported</span>;
  return (
    <>
      {own.map(({ severity, message, remedy }) => (
        <p key={`${message} ${remedy}`}>
          <StateBadge displayState={aged(ofSeverity(severity))} /> {message} <span class="faint">{remedy}</span>
        </p>
      ))}
    </>
  );
}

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
            { title: "Problems", cell: ({ name }) => <FileProblems file={name} /> },
            { title: "Content", cell: ({ spec }) => spec.content.case ?? "" },
            { title: "Needed by", cell: ({ name, spec }) => usersOf(name, spec.path) || <span class="faint">nothing</span> },
          ]}
        />
      </Panel>
    </>
  );
}
