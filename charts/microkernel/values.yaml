# Name of the cluster. Nodes of another one are refused.
clusterName: microkernel

# The founding members, the same for the life of the cluster. `name` is the name of the Kubernetes node.
# members:
#   - { name: node1, id: 1, addresses: [10.0.0.1] }
#   - { name: node2, id: 2, addresses: [10.0.0.2] }
#   - { name: node3, id: 3, addresses: [10.0.0.3], witness: true }
members: []

image:
  # Images are REPOSITORY/microkernel-core:TAG and REPOSITORY/microkernel-driver-NAME:TAG.
  repository: localhost
  # Empty: the version of the chart's programs.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The drivers that there are: how each is run. Which ones run where is said by nodeGroups. A driver with startsProcesses runs in the
# node's own file system, with the node's agents and tools, and what it has started runs on when its container ends. Any other runs
# in its image, and sees the node's hostPaths.
drivers:
  heartbeat:
    securityContext:
      capabilities: { drop: [ALL], add: [IPC_LOCK, NET_RAW, SYS_NICE] }
  fencing:
    securityContext: { privileged: true }
  arbiter:
    securityContext: { privileged: true }
    hostPaths: [/dev]
  ocf:
    securityContext: { privileged: true }
    startsProcesses: true
  drbd:
    securityContext: { privileged: true }
    hostPaths: [/dev, /lib/modules, /etc/drbd.d, /var/lib/drbd]
  dlm:
    securityContext: { privileged: true }
    startsProcesses: true
  iscsi:
    securityContext: { privileged: true }
    startsProcesses: true
  md:
    securityContext: { privileged: true }
    startsProcesses: true
  multipath:
    securityContext: { privileged: true }
    startsProcesses: true
  bonding:
    securityContext: { privileged: true }
    hostPaths: [/lib/modules]
  libvirt:
    securityContext: { privileged: true }
    startsProcesses: true
  restic:
    securityContext: { privileged: true }
    startsProcesses: true
  xen:
    securityContext: { privileged: true }
    startsProcesses: true

# Which drivers run where: a DaemonSet for each group. The core runs on the nodes of all groups. Without any, heartbeat, fencing and ocf run on all nodes.
# nodeGroups:
#   members: { nodeSelector: { microkernel/role: member }, drivers: [heartbeat, fencing, ocf] }
#   witness: { nodeSelector: { microkernel/role: witness }, tolerations: [{ operator: Exists }], drivers: [heartbeat] }
nodeGroups: {}

# The journal on each node: what happened, for months.
journal:
  enabled: true
  # Disk that it may take on each node; the oldest goes beyond that.
  sizeMax: 1GiB

# Mail, webhooks and SNMP traps for the Alerts that are declared. Scripts would have to be in its image.
notify:
  enabled: true

# Recipes and jobs, such as a rebalance that continues without its client.
jobs:
  enabled: true

tls:
  # Secret with what `mkctl init --member ... --output-dir` wrote, named NODE_FILE: node1_node.pem, node1_data.keys, ...
  # It is copied to each node when the node has none; from then on the cluster renews certificates itself.
  secretName: microkernel-pki
  # true: no TLS, and anyone who reaches the API may do everything. For laboratories.
  insecure: false

# Fields of the Cluster that `helm install` sets; later ones are changed by `mkctl set cluster`.
cluster:
  # A core's pod must be back within this time; else its node is fenced.
  coreTimeout: 5m

# Name servers of the core and of notifications. ClusterFirstWithHostNet knows Services, but runs in pods, which may
# be on the node that was lost. Default takes the node's own: choose it unless a notification goes to a Service.
dnsPolicy: ClusterFirstWithHostNet

# More settings of the core, as in microkerneld.yaml.
settings: {}

api:
  port: 7400

# On the nodes: the log and snapshots, the journal, what was reported without a quorum, keys and certificates, copies of mkctl and
# of drivers (not on a file system with noexec), and sockets.
hostPaths:
  data: /var/lib/microkernel
  journal: /var/lib/microkernel-journal
  notify: /var/lib/microkernel-notify
  pki: /etc/microkernel/pki
  programs: /var/lib/microkernel-programs
  run: /run/microkernel

resources:
  core:
    requests: { cpu: 50m, memory: 128Mi }
  driver:
    requests: { cpu: 10m, memory: 48Mi }

monitoring:
  port: 7480
  # These need the Prometheus operator.
  serviceMonitor:
    enabled: false
    interval: 15s
    labels: {}
  prometheusRule:
    enabled: false
    labels: {}
    # Where you keep the repository's docs folder, so that alerts link to their run-books.
    runbookUrl: ""
  # ConfigMaps that Grafana's sidecar finds by their label.
  dashboards:
    enabled: false
    labels: { grafana_dashboard: "1" }
