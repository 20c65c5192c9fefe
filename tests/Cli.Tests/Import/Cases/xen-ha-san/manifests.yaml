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
# From drbd.conf:12: on san1 {}
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: san1
  annotations:
    imported-from: drbd.conf:12
---
# From drbd.conf:18: on san2 {}
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: san2
  annotations:
    imported-from: drbd.conf:18
---
# From cluster.crm:1: primitive drbd0
# cluster.crm:1: primitive drbd0: drbddisk made the disk primary where it was started, and the init script drbd
#   brought both sides up; here Resource/drbd0 is on both nodes and promoted on one, and what needs the disk is
#   where it is promoted. Take the init script drbd out of the boot
# drbd.conf:12: on san1 {}: it stands outside of resource drbd0 {}, which a brace closed too early; it is read
#   as a part of it. The tool itself refuses the file like this
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: drbd0
  annotations:
    imported-from: cluster.crm:1
spec:
  agent: drbd:resource
  parameters:
    al-extents: "257"
    on-io-error: detach
    on.san1.address: 192.168.1.230:7788
    on.san2.address: 192.168.1.240:7788
    protocol: C
    resource: drbd0
    resync-rate: 100m
    volume.0.device: /dev/drbd0
    volume.0.disk: /dev/system/DRBD
    volume.0.meta-disk: internal
  clone:
    notify: true
    promotable: {}
---
# From cluster.crm:2: primitive iSCSI_IP_Address
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: iSCSI_IP_Address
  annotations:
    imported-from: cluster.crm:2
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    cidr_netmask: "24"
    ip: 192.168.1.250
    nic: eth0
---
# From cluster.crm:3: primitive iSCSI_target
# cluster.crm:3: primitive iSCSI_target: lsb:iscsitarget is kept, and Debian carries it no more: the iSCSI
#   Enterprise Target is gone from Debian; iscsi:target exports the disk by LIO or tgt (--resource-agent
#   lsb:iscsitarget=NEW)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: iSCSI_target
  annotations:
    imported-from: cluster.crm:3
spec:
  agent: lsb:iscsitarget
---
# From cluster.crm:4: group iSCSItargetGroup
# cluster.crm:4: group iSCSItargetGroup: drbd0 is no member: Group/iSCSItargetGroup is where drbd0 is promoted
#   (a Colocation), and starts after that (an Order)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: iSCSItargetGroup
  annotations:
    imported-from: cluster.crm:4
spec:
  members:
  - iSCSI_IP_Address
  - iSCSI_target
---
# From cluster.crm:4: group iSCSItargetGroup
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: iSCSItargetGroup-with-drbd0
  annotations:
    imported-from: cluster.crm:4
spec:
  resource: iSCSItargetGroup
  with: drbd0
  score: INFINITY
  withRole: Promoted
---
# From cluster.crm:4: group iSCSItargetGroup
apiVersion: microkernel/v1
kind: Order
metadata:
  name: drbd0-then-iSCSItargetGroup
  annotations:
    imported-from: cluster.crm:4
spec:
  first: drbd0
  then: iSCSItargetGroup
  firstAction: Promote
  thenAction: Start
