import { Missing } from "../app/Missing";
import { PageHeading, Panel } from "../components/Page";
import { Markdown } from "./Markdown";

const sources = import.meta.glob<string>("../../../Shared/Runbooks/*.md", {
  query: "?raw",
  import: "default",
  eager: true,
});
const sections = Object.values(sources).flatMap((source) => source.split(/^###? /m));

/** The run-book of each problem code. It is part of the page, so it can be read while no node answers. */
export const runbooks: ReadonlyMap<string, string> = new Map(
  sections.flatMap((section) => {
    const [, code, text] = /^(MK-\S+)\n(.*)/s.exec(section) ?? [];
    return code && text ? [[code, text.trim()] as const] : [];
  }),
);

/** Where the packages put the operator's guide. */
const guide = "file:///usr/share/microkernel/docs/operator-guide/";

export function RunbookPage({ code }: { code: string }) {
  const text = runbooks.get(code);
  if (!text) return <Missing what={`run-book for ${code}`} />;
  const files = new Set([...text.matchAll(/\]\(([^#):]+)[#)]/g)].map(([, page]) => new URL(page!, guide).pathname));
  return (
    <>
      <PageHeading title={code} />
      <Panel title="Run-book" look="runbook">
        <Markdown text={text} />
        {[...files].map((file) => (
          <p key={file} class="faint">
            See also, on each node: <code>{file}</code>
          </p>
        ))}
      </Panel>
    </>
  );
}
