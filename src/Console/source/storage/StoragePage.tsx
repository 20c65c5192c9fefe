import { to } from "../app/route";
import { PageHeading, Panel } from "../components/Page";
import { Arrays } from "./Arrays";
import { ByNode } from "./ByNode";
import { Disks } from "./Disks";
import { Guests } from "./Guests";
import { allOfKind, listOf, parameterAt } from "./kinds";
import { Links } from "./Links";
import { PoolList } from "./PoolList";
import { poolNames } from "./pools";

/** Disks and what leads to them, and the guests that live on them. */
export function StoragePage() {
  const [disks, maps, sessions, targets, links, guests] = (["disks", "maps", "sessions", "targets", "links", "guests"] as const).map(
    allOfKind,
  ) as ReturnType<typeof allOfKind>[];
  const arrays = allOfKind("arrays");
  const isEmpty = [poolNames(), arrays, disks, maps, sessions, targets, links, guests].every((all) => all!.length === 0);
  return (
    <>
      <PageHeading title="Storage" />
      {isEmpty && (
        <p>
          There is no replicated disk, multipath map, iSCSI session, bond or guest yet. <a href={to("add")}>Add one</a>
        </p>
      )}
      {poolNames().length > 0 && (
        <Panel title="Pools">
          <PoolList />
        </Panel>
      )}
      {disks!.length > 0 && (
        <Panel title="Replicated disks">
          <Disks disks={disks!} />
        </Panel>
      )}
      {arrays.length > 0 && (
        <Panel title="Arrays">
          <Arrays arrays={arrays} />
        </Panel>
      )}
      {guests!.length > 0 && (
        <Panel title="Guests">
          <Guests guests={guests!} />
        </Panel>
      )}
      {maps!.length > 0 && (
        <Panel title="Disks with several paths">
          <ByNode
            title="Map"
            resources={maps!}
            what={(map) => (
              <>
                <code>{parameterAt(map, "", "wwid")}</code>, at least {parameterAt(map, "", "paths-min") || 2} paths
              </>
            )}
          />
          <p class="faint">
            Which paths work: <code>multipathd show paths</code> on the node, or the metric <code>microkernel_multipath_paths</code>.
          </p>
        </Panel>
      )}
      {sessions!.length > 0 && (
        <Panel title="iSCSI sessions">
          <ByNode
            title="Session"
            resources={sessions!}
            what={(session) => (
              <>
                <code>{parameterAt(session, "", "target")}</code> at {listOf(parameterAt(session, "", "portals")).join(", ")}
              </>
            )}
          />
        </Panel>
      )}
      {targets!.length > 0 && (
        <Panel title="iSCSI targets">
          <ByNode title="Target" resources={targets!} what={(target) => <code>{parameterAt(target, "", "iqn")}</code>} />
        </Panel>
      )}
      {links!.length > 0 && (
        <Panel title="Bonds, bridges and VLANs">
          <Links links={links!} />
        </Panel>
      )}
    </>
  );
}
