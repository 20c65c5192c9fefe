import { IdentityService } from "../../generated/microkernel/v1/identity_pb.js";
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { declared } from "../api/objects";
import { may } from "../api/session";
import { head, nodes, resources } from "../api/status";
import { to } from "../app/route";
import { unfenced } from "../fencing/devices";
import { Badge } from "../components/Badge";
import { Panel } from "../components/Page";

/** What a new cluster needs before it can take over anything; it is gone once there are two hosts and a resource. */
export function FirstSteps() {
  const hosts = nodes.value.filter((node) => !node.witness);
  const isNew = hosts.length < 2 || resources.value.length === 0;
  const mayAct = may(ObjectService.method.apply) && may(IdentityService.method.createToken);
  if (!isNew || !declared.value || !head.value?.quorate || !mayAct) return null;
  const open = unfenced();
  return (
    <Panel title="First steps">
      <ol class="first-steps">
        <Step isDone={hosts.length > 1} title="Let further hosts join" address={to("add-node")}>
          {hosts.length < 2
            ? "A second one takes over when this one fails."
            : nodes.value.length === 2
              ? "There are two. A third machine that only votes keeps a majority when one is lost."
              : `There are ${hosts.length}.`}
        </Step>
        <Step
          isDone={open.length === 0}
          title="Set up fencing"
          address={open.length > 0 ? to("new", "FenceDevice", open[0]!) : to("fencing")}
        >
          {open.length === 0
            ? "Each host can be switched off."
            : `No device can switch off ${open.join(", ")}: what runs there is not started elsewhere when the host is lost.`}
        </Step>
        <Step isDone={resources.value.length > 0} title="Add a resource" address={to("add")}>
          {resources.value.length === 0 && "An address with a service, a guest, a share, or anything else."}
        </Step>
      </ol>
    </Panel>
  );
}

const Step = ({ isDone, title, address, children }: { isDone: boolean; title: string; address: string; children: string | false }) => (
  <li>
    <Badge tone={isDone ? "good" : "faint"} shape={isDone ? "full" : "empty"} />
    <div>
      <a href={address}>{title}</a>
      {isDone && " (done)"}
      {children && <p class="faint">{children}</p>}
    </div>
  </li>
);
