import { originsOf, othersThan } from "../api/otherNodes";
import { nodes } from "../api/status";

export const samePageAt = (origin: string): string => `${origin}/${location.hash}`;

/** Links to the other nodes, each by its name and by its first address. */
export function Others({ than, words }: { than: string; words: string }) {
  const origins = [...new Set(othersThan(than, nodes.value).flatMap((node) => originsOf(node).slice(0, 2)))];
  return origins.length === 0 ? null : (
    <>
      {" "}
      {words}{" "}
      {origins.map((origin, index) => (
        <span key={origin}>
          {index > 0 && ", "}
          <a href={samePageAt(origin)}>{new URL(origin).host}</a>
        </span>
      ))}
    </>
  );
}
