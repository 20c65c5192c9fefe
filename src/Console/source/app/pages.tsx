// Every page, by the first part of its address.
import type { DescMethod } from "@bufbuild/protobuf";
import type { ComponentChildren } from "preact";
import { GuestService } from "../../generated/microkernel/v1/guest_pb.js";
import { IdentityService } from "../../generated/microkernel/v1/identity_pb.js";
import { JobService } from "../../generated/microkernel/v1/job_pb.js";
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { FormPage } from "../change/FormPage";
import { ClusterPage } from "../cluster/ClusterPage";
import { DrillPage } from "../cluster/DrillPage";
import { ConstraintsPage } from "../configuration/ConstraintsPage";
import { FilesPage } from "../configuration/FilesPage";
import { NotificationsPage } from "../configuration/NotificationsPage";
import { RingsPage } from "../configuration/RingsPage";
import { SecretsPage } from "../configuration/SecretsPage";
import { SettingsPage } from "../configuration/SettingsPage";
import { TokensPage } from "../configuration/TokensPage";
import { FencingPage } from "../fencing/FencingPage";
import { AvailabilityPage } from "../history/AvailabilityPage";
import { HistoryPage } from "../history/HistoryPage";
import { JobPage } from "../jobs/JobPage";
import { JobsPage } from "../jobs/JobsPage";
import { AddNodePage } from "../node/AddNodePage";
import { NodePage } from "../node/NodePage";
import { NodesPage } from "../node/NodesPage";
import * as icons from "../components/icons";
import { WhatIfPage } from "../plan/WhatIfPage";
import { RunbookPage } from "../problems/RunbookPage";
import { ResourcePage } from "../resource/ResourcePage";
import { ResourcesPage } from "../resource/ResourcesPage";
import { ScreenPage } from "../screen/ScreenPage";
import { StoragePage } from "../storage/StoragePage";
import { WizardPage } from "../wizard/WizardPage";
import { YamlPage } from "../yaml/YamlPage";

export interface PageEntry {
  /** Unset where it is the name in the address. */
  title?: string;
  /** Set for those that the navigation lists. */
  icon?: icons.Icon;
  /** What somebody must be allowed to call for it to be of use. */
  needs?: DescMethod;
  /** The rest of the address is what is chosen on the page, and not another page. */
  keeps?: boolean;
  /** Gets the rest of the address. */
  show: (first: string, second: string) => ComponentChildren;
}

const { apply } = ObjectService.method;

export const pages: ReadonlyMap<string, PageEntry> = new Map(
  Object.entries<PageEntry>({
    "": { title: "Overview", icon: icons.OverviewIcon, show: () => <ClusterPage /> },
    resources: { title: "Resources", icon: icons.ResourcesIcon, show: () => <ResourcesPage /> },
    nodes: { title: "Nodes", icon: icons.NodeIcon, show: () => <NodesPage /> },
    storage: { title: "Storage", icon: icons.StorageIcon, show: () => <StoragePage /> },
    jobs: { title: "Jobs", icon: icons.JobIcon, needs: JobService.method.listJobs, show: () => <JobsPage /> },
    history: { title: "History", icon: icons.HistoryIcon, keeps: true, show: () => <HistoryPage /> },
    availability: { title: "Availability", icon: icons.AvailabilityIcon, keeps: true, show: (month) => <AvailabilityPage month={month} /> },
    "what-if": { title: "What if", icon: icons.WhatIfIcon, keeps: true, show: () => <WhatIfPage /> },
    drill: { title: "Drill", icon: icons.DrillIcon, show: () => <DrillPage /> },
    constraints: { title: "Constraints", icon: icons.ConstraintIcon, show: () => <ConstraintsPage /> },
    fencing: { title: "Fencing", icon: icons.FencingIcon, show: () => <FencingPage /> },
    rings: { title: "Rings", icon: icons.RingIcon, show: () => <RingsPage /> },
    notifications: { title: "Notifications", icon: icons.NotificationIcon, show: () => <NotificationsPage /> },
    files: { title: "Files", icon: icons.FileIcon, show: () => <FilesPage /> },
    secrets: { title: "Secrets", icon: icons.SecretIcon, show: () => <SecretsPage /> },
    tokens: { title: "Tokens", icon: icons.TokenIcon, needs: IdentityService.method.listTokens, show: () => <TokensPage /> },
    settings: { title: "Settings", icon: icons.SettingsIcon, show: () => <SettingsPage /> },
    node: { show: (name) => <NodePage name={name} /> },
    resource: { show: (name) => <ResourcePage name={name} /> },
    group: { show: (name) => <ResourcePage name={name} /> },
    screen: { needs: GuestService.method.openScreen, show: (name) => <ScreenPage name={name} /> },
    job: { title: "Job", needs: JobService.method.watchJob, show: (id) => <JobPage id={id} /> },
    runbook: { show: (code) => <RunbookPage code={code} /> },
    "add-node": { title: "Add nodes", needs: IdentityService.method.createToken, show: () => <AddNodePage /> },
    add: { title: "Add a resource", needs: apply, show: (name) => <WizardPage name={name} /> },
    new: { title: "New", needs: apply, show: (kind, hint) => <FormPage kind={kind || "Resource"} name="" hint={hint} /> },
    edit: { title: "Edit", needs: apply, show: (kind, name) => <FormPage kind={name ? kind : "Resource"} name={name || kind} hint="" /> },
    yaml: { title: "YAML", needs: apply, show: (kind, name) => <YamlPage kind={kind} name={name} /> },
  }),
);
