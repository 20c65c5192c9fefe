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
# From drbd.conf:9: on attic {}
# No file declares this node; it is named here.
# drbd.conf:1 says: Of DRBD 0.7. A brace too many closes the resource before its hosts.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: attic
  annotations:
    imported-from: drbd.conf:9
---
# From drbd.conf:15: on cellar {}
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: cellar
  annotations:
    imported-from: drbd.conf:15
---
# From cluster.crm:5: primitive cache-disk
# cluster.crm:5: primitive cache-disk: drbddisk made the disk primary where it was started, and the init script
#   drbd brought both sides up; here Resource/cache-disk is on both nodes and promoted on one, and what needs
#   the disk is where it is promoted. Take the init script drbd out of the boot
# drbd.conf:9: on attic {}: it stands outside of resource cache {}, which a brace closed too early; it is read
#   as a part of it. The tool itself refuses the file like this
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: cache-disk
  annotations:
    imported-from: cluster.crm:5
spec:
  agent: drbd:resource
  parameters:
    al-extents: "521"
    on-io-error: detach
    on.attic.address: 203.0.113.98:7801
    on.cellar.address: 203.0.113.99:7801
    protocol: C
    resource: cache
    resync-rate: 45m
    volume.0.device: /dev/drbd2
    volume.0.disk: /dev/cciss/c0d1p1
    volume.0.meta-disk: internal
  clone:
    notify: true
    promotable: {}
---
# From cluster.crm:4: primitive cache-portal
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: cache-portal
  annotations:
    imported-from: cluster.crm:4
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    cidr_netmask: "27"
    ip: 203.0.113.70
    nic: bond1
---
# From cluster.crm:3: primitive cache-export
# cluster.crm:3: primitive cache-export: lsb:iscsitarget is kept, but Debian no longer ships the iSCSI
#   Enterprise Target: import ietd.conf and initiators.allow too, and iscsi:target replaces it (or
#   --resource-agent lsb:iscsitarget=NEW)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: cache-export
  annotations:
    imported-from: cluster.crm:3
spec:
  agent: lsb:iscsitarget
---
# From cluster.crm:2: group tape-cache
# cluster.crm:2: group tape-cache: cache-disk is no member: Group/tape-cache is where cache-disk is promoted (a
#   Colocation), and starts after that (an Order)
# cluster.crm:1 says: Made up: a backup store. The group comes before its members, and its disk is made primary
#   by Heartbeat's script.
apiVersion: microkernel/v1
kind: Group
metadata:
  name: tape-cache
  annotations:
    imported-from: cluster.crm:2
spec:
  members:
  - cache-portal
  - cache-export
---
# From cluster.crm:2: group tape-cache
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: tape-cache-with-cache-disk
  annotations:
    imported-from: cluster.crm:2
spec:
  resource: tape-cache
  with: cache-disk
  score: INFINITY
  withRole: Promoted
---
# From cluster.crm:2: group tape-cache
apiVersion: microkernel/v1
kind: Order
metadata:
  name: cache-disk-then-tape-cache
  annotations:
    imported-from: cluster.crm:2
spec:
  first: cache-disk
  then: tape-cache
  firstAction: Promote
  thenAction: Start
