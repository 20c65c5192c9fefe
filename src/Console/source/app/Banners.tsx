import { server } from "../api/connection";
import { originsOf, othersThan } from "../api/otherNodes";
import { head, lostSince, nodes, otherNode } from "../api/status";
import { clock, clockWords } from "../components/Ago";

const samePageAt = (origin: string) => `${origin}/${location.hash}`;

/** Says on every page what limits all that it shows: no answer, another node than its own, no quorum. */
export function Banners() {
  if (!head.value) return null;
  const { node, quorate, quorumLost, quorumLossOutlook } = head.value;
  if (lostSince.value) return <Lost node={node} since={lostSince.value} />;
  return (
    <>
      {server.value !== location.origin && (
        <p class="banner uneasy" role="status">
          {location.host} stopped answering, so this page continues with {node}. Its own address is{" "}
          <a href={samePageAt(server.value)}>{new URL(server.value).host}</a>.
        </p>
      )}
      {!quorate && (
        <p class="banner bad" role="alert">
          {node} has had no quorum since {clock(quorumLost)}. What {node} runs is shown as it is; everything else is shown as it was then.
          Nothing can be changed from here. <strong>{quorumLossOutlook}</strong>
          <Others than={node} words="The other nodes may have a quorum without it:" />
        </p>
      )}
    </>
  );
}

const Lost = ({ node, since }: { node: string; since: Date }) => (
  <p class="banner bad" role="alert">
    <strong>
      {node} has not answered since {clockWords(since)}.
    </strong>{" "}
    What you see is from then, and may no longer be true.{" "}
    {otherNode.value ? (
      <>
        Another node answers: <a href={samePageAt(otherNode.value)}>continue at {new URL(otherNode.value).host}</a>.
      </>
    ) : (
      <>
        This page keeps trying.
        <Others than={node} words="It has not reached another node; your browser may first have to accept its certificate:" />
      </>
    )}
  </p>
);

/** Links to the other nodes, each by its name and by its first address. */
function Others({ than, words }: { than: string; words: string }) {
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
