import { useState } from "preact/hooks";
import { wordsFor } from "../api/failures";
import { identity } from "../api/clients";
import { nodes } from "../api/status";
import { to } from "../app/route";
import { unfenced } from "../fencing/devices";
import { clock } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { PageHeading } from "../components/Page";
import { ofNode } from "../components/displayState";
import { isRepeated, useOnce } from "../components/useOnce";
import { packagesFor } from "./packages";

interface Invitation {
  /** What to run on the host. */
  line: string;
  until: string;
}

/** Lets hosts join: what to run on each, and how they come in. */
export function AddNodePage() {
  const [invitations, setInvitations] = useState<readonly Invitation[]>([]);
  const [known] = useState(() => new Set(nodes.value.map((node) => node.name)));
  const [failure, setFailure] = useState("");
  const once = useOnce();

  async function invite(isWitness: boolean) {
    setFailure("");
    try {
      const { token, notAfter } = await identity.createToken({ role: "node" });
      const line = `mkctl join ${token}${isWitness ? " --witness" : ""}`;
      setInvitations((last) => [...last, { line, until: clock(notAfter) }]);
    } catch (error) {
      setFailure(wordsFor(error));
    }
  }

  const { packages, foreign } = packagesFor(nodes.value.flatMap(({ drivers }) => drivers.map(({ name }) => name)));
  const joined = nodes.value.filter((node) => !known.has(node.name));
  const awaited = invitations.length - joined.length;
  const open = new Set(unfenced());
  return (
    <>
      <PageHeading title="Add nodes" />
      <ol>
        <li>
          Install the packages on each new host:{" "}
          {packages.map((name) => (
            <span key={name}>
              <code>{name}</code>{" "}
            </span>
          ))}
          {foreign.length > 0 && <p>The cluster also uses these drivers, which have other sources: {foreign.join(", ")}.</p>}
        </li>
        <li>Create a join command for each host. Each command can be used once.</li>
        <li>Run it there as root.</li>
      </ol>
      <div class="actions">
        <button type="button" class="main" onClick={(click) => isRepeated(click) || once(() => invite(false))}>
          Command for a host
        </button>
        <button type="button" onClick={(click) => isRepeated(click) || once(() => invite(true))}>
          Command for a witness
        </button>
      </div>
      <p class="faint">A witness only votes: as a third machine it keeps a majority when one of two hosts is lost.</p>
      {failure && (
        <p class="failure" role="alert">
          {failure}
        </p>
      )}
      {invitations.map(({ line, until }) => (
        <div key={line} class="invitation">
          <pre tabIndex={0}>{line}</pre>
          <button type="button" onClick={() => navigator.clipboard.writeText(line)}>
            Copy
          </button>
          <span class="faint">once, until {until}</span>
        </div>
      ))}
      <ul class="list" aria-live="polite">
        {joined.map((node) => (
          <li key={node.name}>
            <a href={to("node", node.name)}>{node.name}</a> <StateBadge displayState={ofNode(node)} />
            {open.has(node.name) && (
              <>
                {" "}
                · <a href={to("new", "FenceDevice", node.name)}>Set up fencing for {node.name}</a>
              </>
            )}
          </li>
        ))}
      </ul>
      {awaited > 0 && <p class="faint">Waiting for {awaited === 1 ? "a host" : `${awaited} hosts`} to join …</p>}
    </>
  );
}
