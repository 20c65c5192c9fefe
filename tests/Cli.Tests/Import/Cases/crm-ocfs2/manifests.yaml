# From cluster.crm:1: cluster.crm
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: cluster.crm:1
spec:
  stickiness: 0 # Pacemaker's default
  startFailureIsFatal: true # Pacemaker's default
---
# From cluster.crm:17: params hostlist="inbox"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: inbox
  annotations:
    imported-from: cluster.crm:17
---
# From cluster.crm:19: params hostlist="outbox"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: outbox
  annotations:
    imported-from: cluster.crm:19
---
# From cluster.crm:17: primitive sham-inbox
# cluster.crm:17: primitive sham-inbox: null is a STONITH plugin of Heartbeat; fence_null replaces it, with
#   different parameter names, but it reports success without doing anything, which is no proof that a node is
#   off, so the node's resources are not recovered
# cluster.crm:16 says: Left from the trial: they switch nothing.
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: sham-inbox
  annotations:
    imported-from: cluster.crm:17
spec:
  agent: fence_null # was stonith:null
---
# From cluster.crm:19: primitive sham-outbox
# cluster.crm:19: primitive sham-outbox: null is a STONITH plugin of Heartbeat; fence_null replaces it, with
#   different parameter names, but it reports success without doing anything, which is no proof that a node is
#   off, so the node's resources are not recovered
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: sham-outbox
  annotations:
    imported-from: cluster.crm:19
spec:
  agent: fence_null # was stonith:null
---
# From cluster.crm:17: primitive sham-inbox
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: inbox-1
  annotations:
    imported-from: cluster.crm:17
spec:
  node: inbox
  level: 1
  devices:
  - device: sham-inbox
---
# From cluster.crm:19: primitive sham-outbox
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: outbox-1
  annotations:
    imported-from: cluster.crm:19
spec:
  node: outbox
  level: 1
  devices:
  - device: sham-outbox
---
# From cluster.crm:2: primitive spool
# cluster.crm:3: it was known as spool-everywhere.
# cluster.crm:1 says: Made up: two mail hosts that both mount spool and indexes. Orders alone tie the clones
#   together.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: spool
  annotations:
    imported-from: cluster.crm:2
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/mapper/boxes
    directory: /var/spool/boxes
    fstype: ocfs2
  stickiness: 1 # Pacemaker's default for clones
  clone:
    ordered: true
---
# From cluster.crm:4: primitive indexes
# cluster.crm:5: it was known as indexes-everywhere.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: indexes
  annotations:
    imported-from: cluster.crm:4
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/mapper/indexes
    directory: /var/cache/boxes
    fstype: ocfs2
  stickiness: 1 # Pacemaker's default for clones
  clone:
    ordered: true
---
# From cluster.crm:7: primitive ocfs2-control
# cluster.crm:7: primitive ocfs2-control: dlm:ocfs2 does its work without corosync
# cluster.crm:8: it was known as control-everywhere.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ocfs2-control
  annotations:
    imported-from: cluster.crm:7
spec:
  agent: dlm:ocfs2 # was ocf:ocfs2:o2cb
  operations:
  - operation: Monitor
    interval: 50s
    timeout: 1m10s
  stickiness: 1 # Pacemaker's default for clones
  clone: {}
---
# From cluster.crm:9: primitive locks
# cluster.crm:9: primitive locks: dlm:controld replaces it without corosync; set its parameter cluster-name to
#   the name in the file systems (`tunegfs2 -l DISK`)
# cluster.crm:10: it was known as locks-everywhere.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: locks
  annotations:
    imported-from: cluster.crm:9
spec:
  agent: dlm:controld # was ocf:pacemaker:controld
  stickiness: 1 # Pacemaker's default for clones
  clone:
    ordered: true
---
# From cluster.crm:12: order spool-last
apiVersion: microkernel/v1
kind: Order
metadata:
  name: spool-last
  annotations:
    imported-from: cluster.crm:12
spec:
  first: ocfs2-control
  then: spool
---
# From cluster.crm:13: order indexes-last
apiVersion: microkernel/v1
kind: Order
metadata:
  name: indexes-last
  annotations:
    imported-from: cluster.crm:13
spec:
  first: ocfs2-control
  then: indexes
---
# From cluster.crm:14: order locks-first
apiVersion: microkernel/v1
kind: Order
metadata:
  name: locks-first
  annotations:
    imported-from: cluster.crm:14
spec:
  first: locks
  then: ocfs2-control
