import { declared } from "../api/objects";
import { head, isChangeable } from "../api/status";
import { to } from "../app/route";
import { writtenOf } from "../manifest/tree";
import { writeManifests } from "../manifest/write";
import { Fold, Notes, PageHeading, Panel, Reading } from "../components/Page";
import { count, naturally } from "../components/words";
import { create, edit } from "./actions";
import { downloadBackup } from "./backup";
import { clusterMaintenance } from "./maintenance";
import { SpecFacts } from "./SpecFacts";

/** What concerns the cluster as a whole. */
export function SettingsPage() {
  const all = declared.value;
  if (!all) return <Reading />;
  const { maintenance } = head.value!;
  const cluster = all.get("Cluster/cluster");
  const manifests = () => writeManifests([...all].sort(([one], [other]) => naturally(one, other)).map(([, object]) => writtenOf(object)));
  return (
    <>
      <PageHeading title="Settings">
        <Notes object={cluster} />
      </PageHeading>
      <Panel title="Cluster settings" offers={isChangeable() ? [edit("Cluster/cluster")] : []}>
        <SpecFacts object={cluster} />
      </Panel>
      <Panel title="Maintenance" offers={isChangeable() ? [clusterMaintenance(!maintenance)] : []}>
        <p>
          {maintenance
            ? "The cluster is in maintenance: nothing is started, stopped or recovered."
            : "Use maintenance for work on the network or storage. The cluster then leaves all resources as they are."}
        </p>
      </Panel>
      <Panel title="Backup" offers={[downloadBackup()]}>
        <p>
          A snapshot of the cluster's configuration and state. Save each node's <code>/etc/microkernel</code> separately.
        </p>
      </Panel>
      <Panel title="The whole configuration" offers={create("Apply YAML", to("yaml"))}>
        <Fold summary={count(all.size, "object")}>{() => <pre tabIndex={0}>{manifests()}</pre>}</Fold>
      </Panel>
    </>
  );
}
