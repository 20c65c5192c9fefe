# From cluster-ocfs2.crm:1: cluster-ocfs2.crm
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: cluster-ocfs2.crm:1
spec:
  stickiness: 0 # Pacemaker's default
  startFailureIsFatal: true # Pacemaker's default
---
# From cluster-ocfs2.crm:1: params hostlist="node1"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: node1
  annotations:
    imported-from: cluster-ocfs2.crm:1
---
# From cluster-ocfs2.crm:2: params hostlist="node2"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: node2
  annotations:
    imported-from: cluster-ocfs2.crm:2
---
# From cluster-ocfs2.crm:1: primitive stonith-node1
# cluster-ocfs2.crm:1: primitive stonith-node1: the plugin null is of Heartbeat's stonith; fence_null does its
#   work, with its own names of parameters, but it answers well without doing anything, which is no proof that a
#   node is off and never frees what it ran
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: stonith-node1
  annotations:
    imported-from: cluster-ocfs2.crm:1
spec:
  agent: fence_null # was stonith:null
---
# From cluster-ocfs2.crm:2: primitive stonith-node2
# cluster-ocfs2.crm:2: primitive stonith-node2: the plugin null is of Heartbeat's stonith; fence_null does its
#   work, with its own names of parameters, but it answers well without doing anything, which is no proof that a
#   node is off and never frees what it ran
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: stonith-node2
  annotations:
    imported-from: cluster-ocfs2.crm:2
spec:
  agent: fence_null # was stonith:null
---
# From cluster-ocfs2.crm:1: primitive stonith-node1
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: node1-1
  annotations:
    imported-from: cluster-ocfs2.crm:1
spec:
  node: node1
  level: 1
  devices:
  - device: stonith-node1
---
# From cluster-ocfs2.crm:2: primitive stonith-node2
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: node2-1
  annotations:
    imported-from: cluster-ocfs2.crm:2
spec:
  node: node2
  level: 1
  devices:
  - device: stonith-node2
---
# From cluster-ocfs2.crm:5: primitive dlm
# cluster-ocfs2.crm:5: primitive dlm: dlm:controld does its work without corosync; its parameter cluster-name is
#   what file systems were made for (`tunegfs2 -l DISK`)
# cluster-ocfs2.crm:6: it was known as dlm-clone.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: dlm
  annotations:
    imported-from: cluster-ocfs2.crm:5
spec:
  agent: dlm:controld # was ocf:pacemaker:controld
  stickiness: 1 # Pacemaker's default for clones
  clone:
    ordered: true
---
# From cluster-ocfs2.crm:7: primitive o2cb
# cluster-ocfs2.crm:7: primitive o2cb: dlm:ocfs2 does its work without corosync
# cluster-ocfs2.crm:8: it was known as OCFS2-clone.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: o2cb
  annotations:
    imported-from: cluster-ocfs2.crm:7
spec:
  agent: dlm:ocfs2 # was ocf:ocfs2:o2cb
  operations:
  - operation: Monitor
    interval: 2m
    timeout: 2m30s
  stickiness: 1 # Pacemaker's default for clones
  clone: {}
---
# From cluster-ocfs2.crm:10: primitive storage
# cluster-ocfs2.crm:12: it was known as OCFS2-data.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: storage
  annotations:
    imported-from: cluster-ocfs2.crm:10
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/dm-2
    directory: /var/lib/xen/images
    fstype: ocfs2
  stickiness: 1 # Pacemaker's default for clones
  clone:
    ordered: true
---
# From cluster-ocfs2.crm:11: primitive config
# cluster-ocfs2.crm:13: it was known as OCFS2-config.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: config
  annotations:
    imported-from: cluster-ocfs2.crm:11
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/dm-3
    directory: /etc/xen/vm
    fstype: ocfs2
  stickiness: 1 # Pacemaker's default for clones
  clone:
    ordered: true
---
# From ifcfg-bond0:1: ifcfg-bond0
# ifcfg-bond0:14: STARTMODE=auto: the host's own network configuration brings it up at boot and may continue to;
#   the cluster adopts it
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: bond0
  annotations:
    imported-from: ifcfg-bond0:1
spec:
  agent: bonding:bond
  parameters:
    device: bond0
    mode: active-backup
    on-stop: keep # heartbeats may go over it
    ports: eth0,eth1
  clone: {}
---
# From ifcfg-br0:1: ifcfg-br0
# ifcfg-br0:8: IPADDR=192.168.1.101/24: the address is one host's, and no folder says which host the file is of:
#   add 192.168.1.101/24 as parameter on.NODE.addresses for that node, and each other node's
# ifcfg-br0:13: STARTMODE=auto: the host's own network configuration brings it up at boot and may continue to;
#   the cluster adopts it
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: br0
  annotations:
    imported-from: ifcfg-br0:1
spec:
  agent: bonding:bridge
  parameters:
    device: br0
    forward-delay: 0s
    hello-time: 2s
    max-age: 20s
    on-stop: keep # heartbeats may go over it
    path-cost.bond0: "19"
    ports: bond0
    stp: "false"
  clone: {}
---
# From ifcfg-br0:1: ifcfg-br0
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: br0-with-bond0
  annotations:
    imported-from: ifcfg-br0:1
spec:
  resource: br0
  with: bond0
  score: INFINITY
---
# From cluster-ocfs2.crm:9: order dlm-before-o2cb
apiVersion: microkernel/v1
kind: Order
metadata:
  name: dlm-before-o2cb
  annotations:
    imported-from: cluster-ocfs2.crm:9
spec:
  first: dlm
  then: o2cb
---
# From cluster-ocfs2.crm:14: order o2cb-before-ocfs2data
apiVersion: microkernel/v1
kind: Order
metadata:
  name: o2cb-before-ocfs2data
  annotations:
    imported-from: cluster-ocfs2.crm:14
spec:
  first: o2cb
  then: storage
---
# From cluster-ocfs2.crm:15: order o2cb-before-ocfs2config
apiVersion: microkernel/v1
kind: Order
metadata:
  name: o2cb-before-ocfs2config
  annotations:
    imported-from: cluster-ocfs2.crm:15
spec:
  first: o2cb
  then: config
---
# From ifcfg-br0:1: ifcfg-br0
apiVersion: microkernel/v1
kind: Order
metadata:
  name: bond0-then-br0
  annotations:
    imported-from: ifcfg-br0:1
spec:
  first: bond0
  then: br0
