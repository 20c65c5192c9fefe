import type { NodeWorth } from "../../generated/microkernel/v1/operation_pb.js";
import { operations } from "../api/clients";
import { useAnswer } from "../api/useAnswer";
import { to } from "../app/route";
import { infinity } from "../manifest/scalars";
import { Fold, Panel } from "../components/Page";

/** Why it runs where it runs: what each node has for it and against it. */
export function Why({ name, isActive, occasion }: { name: string; isActive: boolean; occasion: unknown }) {
  const { value: plan, failure } = useAnswer(name, (call) => operations.getPlan({ explain: name }, call), occasion);
  return (
    <Panel title={isActive ? "Why it is here" : "Why it is not running"}>
      {failure && <p class="failure">{failure}</p>}
      {!plan && !failure && <p class="faint">Asking the cluster …</p>}
      {plan?.explanations.map(({ placement, nodes }, index) => (
        <Fold
          key={`${placement?.resource} ${placement?.node}`}
          opens={index === 0}
          summary={`${placement?.resource} ${placement?.node ? `belongs on ${placement.node}` : "can run nowhere"}: ${placement?.reason}.`}
        >
          <table>
            <thead>
              <tr>
                <th scope="col">Node</th>
                <th scope="col">Verdict</th>
                <th scope="col">Because</th>
              </tr>
            </thead>
            <tbody>
              {nodes.map((node) => (
                <tr key={node.node}>
                  <th scope="row">
                    <a class="unbroken" href={to("node", node.node)}>
                      {node.node}
                    </a>
                  </th>
                  <td>
                    <span class="unbroken">{verdict(node, node.node === placement?.node)}</span>
                  </td>
                  <td>{reasons(node)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </Fold>
      ))}
    </Panel>
  );
}

const verdict = (node: NodeWorth, isBest: boolean) =>
  node.cannotRun ? "cannot run there" : node.score < 0 ? "banned" : isBest ? "the best" : "possible";

function reasons({ cannotRun, parts }: NodeWorth) {
  const words = parts
    .filter((part) => part.score !== 0)
    .map(
      ({ score, reason }) =>
        `${score >= infinity ? "a must" : score <= -infinity ? "a ban" : score > 0 ? `for it (+${score})` : `against it (${score})`}: ${reason}`,
    );
  const all = [...(cannotRun ? [cannotRun] : []), ...words];
  return all.length === 0 ? (
    "nothing speaks for or against it"
  ) : (
    <ul>
      {all.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}
