import { server } from "../api/connection";
import { head, lostSince, otherNode } from "../api/status";
import { clock, clockWords } from "../components/Ago";
import { Others, samePageAt } from "./Others";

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
          The configuration cannot be changed from here, but hosts can be powered on. <strong>{quorumLossOutlook}</strong>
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
