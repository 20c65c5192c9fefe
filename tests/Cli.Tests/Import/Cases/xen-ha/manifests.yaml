# From cluster-ocfs2.crm:1: cluster-ocfs2.crm
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: cluster-ocfs2.crm:1
spec:
  noQuorumPolicy: Stop
  fencingEnabled: true
  stickiness: 100000
  startFailureIsFatal: true # Pacemaker's default
---
# From cluster.crm:4: params hostname="node1"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: node1
  annotations:
    imported-from: cluster.crm:4
---
# From cluster.crm:5: params hostname="node2"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: node2
  annotations:
    imported-from: cluster.crm:5
---
# From cluster.crm:3: primitive STONITH-APC-node1
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: STONITH-APC-node1
  annotations:
    imported-from: cluster.crm:3
spec:
  values:
    community: private
---
# From cluster.crm:4: primitive STONITH-node1
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: STONITH-node1
  annotations:
    imported-from: cluster.crm:4
spec:
  values:
    password: novell
---
# From cluster.crm:5: primitive STONITH-node2
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: STONITH-node2
  annotations:
    imported-from: cluster.crm:5
spec:
  values:
    password: novell
---
# From cluster.crm:3: primitive STONITH-APC-node1
# cluster.crm:3: primitive STONITH-APC-node1: the plugin external/rackpdu is of Heartbeat's stonith;
#   fence_apc_snmp does its work, with its own names of parameters
# cluster.crm:3: params hostlist="AUTO": the device was asked which nodes it knows, by the names of its outlets;
#   here it is a step of the levels of all nodes: say in hostMap what the device calls each, and take the levels
#   away that are not its
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: STONITH-APC-node1
  annotations:
    imported-from: cluster.crm:3
spec:
  agent: fence_apc_snmp # was stonith:external/rackpdu
  parameters:
    ip: 192.168.1.245
  secretParameters:
    community:
      secret: STONITH-APC-node1
      key: community
---
# From cluster.crm:4: primitive STONITH-node1
# cluster.crm:4: primitive STONITH-node1: the plugin external/drac5 is of Heartbeat's stonith; fence_drac5 does
#   its work, with its own names of parameters
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: STONITH-node1
  annotations:
    imported-from: cluster.crm:4
spec:
  agent: fence_drac5 # was stonith:external/drac5
  parameters:
    ip: 192.168.1.10
    username: root
  secretParameters:
    password:
      secret: STONITH-node1
      key: password
---
# From cluster.crm:5: primitive STONITH-node2
# cluster.crm:5: primitive STONITH-node2: the plugin external/drac5 is of Heartbeat's stonith; fence_drac5 does
#   its work, with its own names of parameters
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: STONITH-node2
  annotations:
    imported-from: cluster.crm:5
spec:
  agent: fence_drac5 # was stonith:external/drac5
  parameters:
    ip: 192.168.1.11
    username: root
  secretParameters:
    password:
      secret: STONITH-node2
      key: password
---
# From null-stonith.crm:2: primitive stonith-node1
# null-stonith.crm:2: primitive stonith-node1: the plugin null is of Heartbeat's stonith; fence_null does its
#   work, with its own names of parameters, but it answers well without doing anything, which is no proof that a
#   node is off and never frees what it ran
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: stonith-node1
  annotations:
    imported-from: null-stonith.crm:2
spec:
  agent: fence_null # was stonith:null
---
# From null-stonith.crm:4: primitive stonith-node2
# null-stonith.crm:4: primitive stonith-node2: the plugin null is of Heartbeat's stonith; fence_null does its
#   work, with its own names of parameters, but it answers well without doing anything, which is no proof that a
#   node is off and never frees what it ran
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: stonith-node2
  annotations:
    imported-from: null-stonith.crm:4
spec:
  agent: fence_null # was stonith:null
---
# From cluster.crm:4: primitive STONITH-node1
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: node1-1
  annotations:
    imported-from: cluster.crm:4
spec:
  node: node1
  level: 1
  devices:
  - device: STONITH-node1
  powerOn: true
---
# From cluster.crm:3: primitive STONITH-APC-node1
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: node1-2
  annotations:
    imported-from: cluster.crm:3
spec:
  node: node1
  level: 2
  devices:
  - device: STONITH-APC-node1
  powerOn: true
---
# From null-stonith.crm:2: primitive stonith-node1
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: node1-3
  annotations:
    imported-from: null-stonith.crm:2
spec:
  node: node1
  level: 3
  devices:
  - device: stonith-node1
---
# From cluster.crm:5: primitive STONITH-node2
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: node2-1
  annotations:
    imported-from: cluster.crm:5
spec:
  node: node2
  level: 1
  devices:
  - device: STONITH-node2
  powerOn: true
---
# From cluster.crm:3: primitive STONITH-APC-node1
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: node2-2
  annotations:
    imported-from: cluster.crm:3
spec:
  node: node2
  level: 2
  devices:
  - device: STONITH-APC-node1
  powerOn: true
---
# From null-stonith.crm:4: primitive stonith-node2
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: node2-3
  annotations:
    imported-from: null-stonith.crm:4
spec:
  node: node2
  level: 3
  devices:
  - device: stonith-node2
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
  clone:
    ordered: true
---
# From cluster.crm:1: primitive pingd
# cluster.crm:1: primitive pingd: ocf:pacemaker:pingd is kept, and Debian carries it no more: ocf:pacemaker:ping
#   does its work today, with the same parameters (--resource-agent ocf:pacemaker:pingd=NEW)
# cluster.crm:2: it was known as pingd-clone.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: pingd
  annotations:
    imported-from: cluster.crm:1
spec:
  agent: ocf:pacemaker:pingd
  parameters:
    host_list: 192.168.1.254
  operations:
  - operation: Monitor
    interval: 15s
  clone:
    interleave: false # Pacemaker's default
---
# From cluster.crm:8: primitive dlm
# cluster.crm:8: primitive dlm: dlm:controld does its work without corosync; its parameter cluster-name is what
#   file systems were made for (`tunegfs2 -l DISK`)
# cluster.crm:9: it was known as dlm-clone.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: dlm
  annotations:
    imported-from: cluster.crm:8
spec:
  agent: dlm:controld # was ocf:pacemaker:controld
  operations:
  - operation: Monitor
    interval: 1m
  clone:
    ordered: true
---
# From cluster.crm:10: primitive clvm
# cluster.crm:10: primitive clvm: dlm:lvmlockd shares volume groups today: convert each once, with `vgchange
#   --lock-type dlm VG`, while nothing uses it
# cluster.crm:11: it was known as clvm-clone.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: clvm
  annotations:
    imported-from: cluster.crm:10
spec:
  agent: dlm:lvmlockd # was ocf:lvm2:clvmd
  clone:
    ordered: true
---
# From cluster.crm:14: primitive LVMforVM1
# cluster.crm:14: Resource/LVMforVM1: ocf:heartbeat:LVM-activate activates it through lvmlockd; set
#   vg_access_mode if the group was not clustered. Each other clustered group needs such a Resource too
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: LVMforVM1
  annotations:
    imported-from: cluster.crm:14
spec:
  agent: ocf:heartbeat:LVM-activate # was ocf:heartbeat:LVM
  parameters:
    activation_mode: exclusive
    vg_access_mode: lvmlockd
    vgname: vgvm1
  operations:
  - operation: Monitor
    interval: 1m
---
# From cluster.crm:15: primitive XenVM1
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: XenVM1
  annotations:
    imported-from: cluster.crm:15
spec:
  agent: ocf:heartbeat:Xen
  parameters:
    xmfile: /etc/xen/vm/vm1
  operations:
  - operation: Monitor
    interval: 10s
  allowMigrate: true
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
# ifcfg-br0:1: Resource/br0: the boot brought it up before Resource/XenVM1: an Order and a Colocation say so
#   now; take both away where the guest does not use it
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
# From cluster.crm:12: colocation DLMCloneWithcLVMClone
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: DLMCloneWithcLVMClone
  annotations:
    imported-from: cluster.crm:12
spec:
  resource: dlm
  with: clvm
  score: INFINITY
---
# From cluster.crm:16: colocation cLVMWithLVMforVM1
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: cLVMWithLVMforVM1
  annotations:
    imported-from: cluster.crm:16
spec:
  resource: LVMforVM1
  with: clvm
  score: INFINITY
---
# From cluster.crm:18: colocation XenVM1WithLVM
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: XenVM1WithLVM
  annotations:
    imported-from: cluster.crm:18
spec:
  resource: XenVM1
  with: LVMforVM1
  score: INFINITY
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
# From ifcfg-br0:1: ifcfg-br0
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: XenVM1-with-br0
  annotations:
    imported-from: ifcfg-br0:1
spec:
  resource: XenVM1
  with: br0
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
# From cluster.crm:13: order DLMCloneBeforecLVMClone
apiVersion: microkernel/v1
kind: Order
metadata:
  name: DLMCloneBeforecLVMClone
  annotations:
    imported-from: cluster.crm:13
spec:
  first: dlm
  then: clvm
---
# From cluster.crm:17: order cLVMBeforeLVMforVM1
apiVersion: microkernel/v1
kind: Order
metadata:
  name: cLVMBeforeLVMforVM1
  annotations:
    imported-from: cluster.crm:17
spec:
  first: clvm
  then: LVMforVM1
---
# From cluster.crm:19: order LVMBeforeXenVM1
apiVersion: microkernel/v1
kind: Order
metadata:
  name: LVMBeforeXenVM1
  annotations:
    imported-from: cluster.crm:19
spec:
  first: LVMforVM1
  then: XenVM1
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
---
# From ifcfg-br0:1: ifcfg-br0
apiVersion: microkernel/v1
kind: Order
metadata:
  name: br0-then-XenVM1
  annotations:
    imported-from: ifcfg-br0:1
spec:
  first: br0
  then: XenVM1
