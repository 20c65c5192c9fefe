import { GuestService, type Guest as Listed } from "../../generated/microkernel/v1/guest_pb.js";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { RunState } from "../../generated/microkernel/v1/status_pb.js";
import { guests as service } from "../api/clients";
import { specOf } from "../api/objects";
import { may } from "../api/session";
import { head, nodes } from "../api/status";
import { usePolled } from "../api/usePolled";
import { to } from "../app/route";
import { useCommandOffers } from "../commands/Commands";
import { NodeLinks } from "../node/NodeLinks";
import { Ago } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Offers } from "../components/Offers";
import { ofResource } from "../components/displayState";
import { move } from "../resource/actions";
import { alone } from "../resource/whole";
import { Backups } from "./Backups";
import { guestOffers } from "./guestActions";

/** Virtual machines, where they run and where they go. */
export function Guests({ guests }: { guests: readonly ResourceStatus[] }) {
  const hasOwn = guests.some(({ agent }) => agent === "libvirt:domain");
  const listed = usePolled(hasOwn ? "guests" : "", (call) => service.listGuests({}, call)).value?.guests;
  return (
    <>
      <table class="even">
        <thead>
          <tr>
            <th scope="col">Guest</th>
            <th scope="col">State</th>
            <th scope="col">Runs on</th>
            {listed && <th scope="col">Address and backup</th>}
          </tr>
        </thead>
        <tbody>
          {guests.map((guest) => (
            <Guest key={guest.name} guest={guest} listed={listed} />
          ))}
        </tbody>
      </table>
      <Room />
    </>
  );
}

function Guest({ guest, listed }: { guest: ResourceStatus; listed: readonly Listed[] | undefined }) {
  const own = listed?.find(({ name }) => name === guest.name);
  const commands = useCommandOffers(guest);
  const leaving = guest.instances.find((one) => one.migratingTo && one.state === RunState.MIGRATING);
  const isAlone = !guest.group && !guest.cloned && guest.nodes.length > 0 && !leaving;
  return (
    <tr>
      <th scope="row">
        <a href={to("resource", guest.name)}>{guest.name}</a>
        {guest.agent === "libvirt:domain" && may(GuestService.method.openScreen) && (
          <p>
            <a href={to("screen", guest.name)}>Screen</a>
          </p>
        )}
      </th>
      <td>
        <StateBadge displayState={ofResource(guest)} />
      </td>
      <td>
        {leaving ? (
          <>
            {leaving.node} → {leaving.migratingTo} <progress aria-label={`${guest.name} moves live to ${leaving.migratingTo}`} />{" "}
            {head.value?.transition?.since && (
              <span class="faint">
                for <Ago time={head.value.transition.since} />
              </span>
            )}
          </>
        ) : (
          <NodeLinks names={guest.nodes} />
        )}
        <p class="faint">
          {specOf("resource", guest.name)?.allowMigrate ? "Keeps running when it moves" : "Is shut down and started again when it moves"}
        </p>
        {head.value?.quorate && (
          <Offers offers={[...(isAlone ? [move([alone(guest)])] : []), ...(own ? guestOffers(own) : []), ...commands]} buttonsMax={1} />
        )}
      </td>
      {listed && (
        <td>
          {own && (
            <>
              {own.addresses.join(", ") || "No address is known"}
              <Backups guest={own} />
            </>
          )}
        </td>
      )}
    </tr>
  );
}

/** What hosts of Xen have left, as they report it. */
function Room() {
  const hosts = nodes.value.filter(({ attributes }) => attributes["xen-memory-total"]);
  if (hosts.length === 0) return null;
  const gibibytes = (mebibytes: string | undefined) => (Number(mebibytes) / 1024).toFixed(1);
  return (
    <>
      <h3>Room for guests</h3>
      <ul class="list">
        {hosts.map(({ name, attributes }) => (
          <li key={name}>
            <a href={to("node", name)}>{name}</a>{" "}
            <meter
              min={0}
              max={Number(attributes["xen-memory-total"])}
              value={Number(attributes["xen-memory-total"]) - Number(attributes["xen-memory-free"])}
              aria-label={`Memory in use on ${name}`}
            />{" "}
            {gibibytes(attributes["xen-memory-free"])} of {gibibytes(attributes["xen-memory-total"])} GiB memory free,{" "}
            {attributes["xen-vcpus-used"]} virtual processors on {attributes["xen-cpus"]}
          </li>
        ))}
      </ul>
    </>
  );
}
