# From 10-trial.crm:1: 10-trial.crm
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: 10-trial.crm:1
spec:
  stickiness: 0 # Pacemaker's default
  startFailureIsFatal: true # Pacemaker's default
---
# From 10-trial.crm:7: params hostlist="nimbus"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: nimbus
  annotations:
    imported-from: 10-trial.crm:7
---
# From 20-charts.crm:2: params hostlist="cirrus"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: cirrus
  annotations:
    imported-from: 20-charts.crm:2
---
# From 30-production.crm:15: primitive cabinet
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: cabinet
  annotations:
    imported-from: 30-production.crm:15
spec:
  values:
    community: apc-pw
---
# From 30-production.crm:16: primitive card-nimbus
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: card-nimbus
  annotations:
    imported-from: 30-production.crm:16
spec:
  values:
    password: hush
---
# From 30-production.crm:17: primitive card-cirrus
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: card-cirrus
  annotations:
    imported-from: 30-production.crm:17
spec:
  values:
    password: hush
---
# From 10-trial.crm:6: primitive dry-run-nimbus
# 10-trial.crm:6: primitive dry-run-nimbus: null is a STONITH plugin of Heartbeat; fence_null replaces it, with
#   different parameter names, but it reports success without doing anything, which is no proof that a node is
#   off, so the node's resources are not recovered
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: dry-run-nimbus
  annotations:
    imported-from: 10-trial.crm:6
spec:
  agent: fence_null # was stonith:null
---
# From 20-charts.crm:2: primitive dry-run-cirrus
# 20-charts.crm:2: primitive dry-run-cirrus: null is a STONITH plugin of Heartbeat; fence_null replaces it, with
#   different parameter names, but it reports success without doing anything, which is no proof that a node is
#   off, so the node's resources are not recovered
# 20-charts.crm:1 says: The same device again, word for word.
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: dry-run-cirrus
  annotations:
    imported-from: 20-charts.crm:2
spec:
  agent: fence_null # was stonith:null
---
# From 30-production.crm:15: primitive cabinet
# 30-production.crm:15: primitive cabinet: external/rackpdu is a STONITH plugin of Heartbeat; fence_apc_snmp
#   replaces it, with different parameter names
# 30-production.crm:15: params hostlist="AUTO": Pacemaker asked the device which nodes it knows, but here it is
#   in the levels of all nodes: set each node's outlet name in hostMap, and delete the levels of nodes that it
#   cannot fence
# 30-production.crm:14 says: Three kinds of device for each node: its card is tried first, what proves nothing
#   last.
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: cabinet
  annotations:
    imported-from: 30-production.crm:15
spec:
  agent: fence_apc_snmp # was stonith:external/rackpdu
  parameters:
    ip: 198.51.100.240
  secretParameters:
    community:
      secret: cabinet
      key: community
---
# From 30-production.crm:16: primitive card-nimbus
# 30-production.crm:16: primitive card-nimbus: external/drac5 is a STONITH plugin of Heartbeat; fence_drac5
#   replaces it, with different parameter names
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: card-nimbus
  annotations:
    imported-from: 30-production.crm:16
spec:
  agent: fence_drac5 # was stonith:external/drac5
  parameters:
    ip: 198.51.100.242
    username: watch
  secretParameters:
    password:
      secret: card-nimbus
      key: password
---
# From 30-production.crm:17: primitive card-cirrus
# 30-production.crm:17: primitive card-cirrus: external/drac5 is a STONITH plugin of Heartbeat; fence_drac5
#   replaces it, with different parameter names
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: card-cirrus
  annotations:
    imported-from: 30-production.crm:17
spec:
  agent: fence_drac5 # was stonith:external/drac5
  parameters:
    ip: 198.51.100.241
    username: watch
  secretParameters:
    password:
      secret: card-cirrus
      key: password
---
# From 30-production.crm:16: primitive card-nimbus
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: nimbus-1
  annotations:
    imported-from: 30-production.crm:16
spec:
  node: nimbus
  level: 1
  devices:
  - device: card-nimbus
  powerOn: true
---
# From 30-production.crm:15: primitive cabinet
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: nimbus-2
  annotations:
    imported-from: 30-production.crm:15
spec:
  node: nimbus
  level: 2
  devices:
  - device: cabinet
  powerOn: true
---
# From 10-trial.crm:6: primitive dry-run-nimbus
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: nimbus-3
  annotations:
    imported-from: 10-trial.crm:6
spec:
  node: nimbus
  level: 3
  devices:
  - device: dry-run-nimbus
---
# From 30-production.crm:17: primitive card-cirrus
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: cirrus-1
  annotations:
    imported-from: 30-production.crm:17
spec:
  node: cirrus
  level: 1
  devices:
  - device: card-cirrus
  powerOn: true
---
# From 30-production.crm:15: primitive cabinet
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: cirrus-2
  annotations:
    imported-from: 30-production.crm:15
spec:
  node: cirrus
  level: 2
  devices:
  - device: cabinet
  powerOn: true
---
# From 20-charts.crm:2: primitive dry-run-cirrus
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: cirrus-3
  annotations:
    imported-from: 20-charts.crm:2
spec:
  node: cirrus
  level: 3
  devices:
  - device: dry-run-cirrus
---
# From 20-charts.crm:7: primitive ocfs2-stack
# 20-charts.crm:7: primitive ocfs2-stack: dlm:ocfs2 does its work without corosync
# 20-charts.crm:8: it was known as ocfs2-set.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ocfs2-stack
  annotations:
    imported-from: 20-charts.crm:7
spec:
  agent: dlm:ocfs2 # was ocf:ocfs2:o2cb
  operations:
  - operation: Monitor
    interval: 1m30s
  stickiness: 1 # Pacemaker's default for clones
  clone: {}
---
# From 20-charts.crm:9: primitive charts
# 20-charts.crm:10: it was known as charts-set.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: charts
  annotations:
    imported-from: 20-charts.crm:9
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/disk/by-label/charts
    directory: /srv/charts
    fstype: ocfs2
  stickiness: 1 # Pacemaker's default for clones
  clone: {}
---
# From 30-production.crm:2: primitive locking
# 30-production.crm:2: primitive locking: dlm:controld replaces it without corosync; set its parameter
#   cluster-name to the name in the file systems (`tunegfs2 -l DISK`)
# 30-production.crm:3: it was known as locking-set.
# 30-production.crm:1 says: The lock manager again, now with a monitor: this replaces the earlier one.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: locking
  annotations:
    imported-from: 30-production.crm:2
spec:
  agent: dlm:controld # was ocf:pacemaker:controld
  operations:
  - operation: Monitor
    interval: 30s
  stickiness: 1 # Pacemaker's default for clones
  clone: {}
---
# From 30-production.crm:5: primitive model-locks
# 30-production.crm:5: primitive model-locks: dlm:lvmlockd shares volume groups today: convert each once, with
#   `vgchange --lock-type dlm VG`, while nothing uses it
# 30-production.crm:6: it was known as model-locks-set.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: model-locks
  annotations:
    imported-from: 30-production.crm:5
spec:
  agent: dlm:lvmlockd # was ocf:lvm2:clvmd
  stickiness: 1 # Pacemaker's default for clones
  clone: {}
---
# From 30-production.crm:8: primitive model-disks
# 30-production.crm:8: Resource/model-disks: ocf:heartbeat:LVM-activate activates it through lvmlockd; set
#   vg_access_mode if the group was not clustered. Each other clustered group needs such a Resource too
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: model-disks
  annotations:
    imported-from: 30-production.crm:8
spec:
  agent: ocf:heartbeat:LVM-activate # was ocf:heartbeat:LVM
  parameters:
    activation_mode: exclusive
    vg_access_mode: lvmlockd
    vgname: forecast
---
# From 30-production.crm:9: primitive model
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: model
  annotations:
    imported-from: 30-production.crm:9
spec:
  agent: ocf:heartbeat:Xen
  parameters:
    xmfile: /srv/charts/model.cfg
  operations:
  - operation: Monitor
    interval: 1m
---
# From 30-production.crm:10: group forecast
apiVersion: microkernel/v1
kind: Group
metadata:
  name: forecast
  annotations:
    imported-from: 30-production.crm:10
spec:
  members:
  - model-disks
  - model
---
# From 30-production.crm:12: colocation forecast-at-locks
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: forecast-at-locks
  annotations:
    imported-from: 30-production.crm:12
spec:
  resource: forecast
  with: model-locks
  score: INFINITY
---
# From 20-charts.crm:11: order stack-after-locking
apiVersion: microkernel/v1
kind: Order
metadata:
  name: stack-after-locking
  annotations:
    imported-from: 20-charts.crm:11
spec:
  first: locking
  then: ocfs2-stack
---
# From 20-charts.crm:12: order charts-after-stack
apiVersion: microkernel/v1
kind: Order
metadata:
  name: charts-after-stack
  annotations:
    imported-from: 20-charts.crm:12
spec:
  first: ocfs2-stack
  then: charts
---
# From 30-production.crm:7: order model-locks-after-locking
apiVersion: microkernel/v1
kind: Order
metadata:
  name: model-locks-after-locking
  annotations:
    imported-from: 30-production.crm:7
spec:
  first: locking
  then: model-locks
---
# From 30-production.crm:11: order forecast-after-locks
apiVersion: microkernel/v1
kind: Order
metadata:
  name: forecast-after-locks
  annotations:
    imported-from: 30-production.crm:11
spec:
  first: model-locks
  then: forecast
