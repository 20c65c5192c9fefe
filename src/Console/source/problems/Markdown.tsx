// The part of Markdown that the run-books use. It becomes elements, as the page's policy lets no text become markup.
import type { ComponentChildren } from "preact";
import { to } from "../app/route";

export function Markdown({ text }: { text: string }) {
  const blocks = text.replace(/<!--.*?-->\n/gs, "").split("\n\n");
  return <>{blocks.map(blockOf)}</>;
}

function blockOf(text: string) {
  if (/^(```| {4})/.test(text)) return <pre>{text.replace(/^```.*\n?|^ {4}/gm, "")}</pre>;
  if (text.startsWith("- ")) return <ul>{text.split(/^- /m).slice(1).map(itemOf)}</ul>;
  if (text.startsWith("1. "))
    return (
      <ol>
        {text
          .split(/^\d+\. /m)
          .slice(1)
          .map(itemOf)}
      </ol>
    );
  if (text.startsWith("|")) return <ul>{text.split("\n").slice(2).map(rowOf)}</ul>;
  return <p>{inline(text.replace(/^> ?/gm, "").replace(/^\[!([A-Z]+)\]/, "**$1:**"))}</p>;
}

const itemOf = (text: string) => <li>{inline(text)}</li>;

function rowOf(row: string) {
  const [first, ...others] = row.slice(2, -2).split(" | ");
  return itemOf(`**${first}** ${others.join(" ")}`);
}

const inline = (text: string): ComponentChildren => text.split(/(`[^`]+`|\*\*.+?\*\*|\*[^*]+\*|\[[^\]]+\]\([^)]+\))/s).map(spanOf);

function spanOf(text: string) {
  if (text.startsWith("`")) return <code>{text.slice(1, -1)}</code>;
  if (text.startsWith("**")) return <strong>{inline(text.slice(2, -2))}</strong>;
  if (text.startsWith("*")) return <em>{inline(text.slice(1, -1))}</em>;
  const [, label, address] = /^\[([^\]]+)\]\((.+)\)$/.exec(text) ?? [];
  if (!label || !address) return text;
  return address.startsWith("#mk-") ? <a href={to("runbook", address.slice(1).toUpperCase())}>{inline(label)}</a> : inline(label);
}
