# From etc/ha.d/ha.cf:1: ha.cf
# and from etc/ha.d/haresources:1: configuration
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: etc/ha.d/ha.cf:1
spec:
  stickiness: INFINITY
  heartbeatInterval: 1s # was keepalive 1
  heartbeatTimeout: 10s # was deadtime 10
  startFailureIsFatal: true # Pacemaker's default
---
# From etc/ha.d/ha.cf:1: ha.cf
apiVersion: microkernel/v1
kind: Node
metadata:
  name: north
  annotations:
    imported-from: etc/ha.d/ha.cf:1
---
# From etc/ha.d/ha.cf:1: ha.cf
apiVersion: microkernel/v1
kind: Node
metadata:
  name: south
  annotations:
    imported-from: etc/ha.d/ha.cf:1
---
# From etc/ha.d/ha.cf:1: ha.cf
# etc/ha.d/ha.cf:3: ucast eth1 198.51.100.1: Ring/eth1: 198.51.100.1 is assumed to belong to north; check that
# etc/ha.d/ha.cf:4: ucast eth1 198.51.100.2: Ring/eth1: 198.51.100.2 is assumed to belong to south; check that
apiVersion: microkernel/v1
kind: Ring
metadata:
  name: eth1
  annotations:
    imported-from: etc/ha.d/ha.cf:1
spec:
  addresses:
  - node: north
    address: 198.51.100.1
  - node: south
    address: 198.51.100.2
---
# From etc/ha.d/haresources:1: iscsi-target
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: iscsi-target
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  values:
    mutual-password: "#tiger-tiger-2"
    password: s3cr3t-s3cr3t
---
# From etc/ha.d/haresources:1: IPaddr::192.0.2.50/24/eth0
# etc/ha.d/haresources:1: IPaddr::192.0.2.50/24/eth0: the address now starts after the targets and stops before
#   them, so that initiators wait during a failover, and are not refused
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: IPaddr-192.0.2.50
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    cidr_netmask: "24"
    ip: 192.0.2.50
    nic: eth0
---
# From etc/ha.d/haresources:1: drbddisk::guests
# etc/ha.d/haresources:1: drbddisk::guests: drbddisk made the disk primary where it was started, and the init
#   script drbd brought both sides up; here Resource/drbddisk-guests is on both nodes and promoted on one, and
#   what needs the disk is where it is promoted. Take the init script drbd out of the boot
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: drbddisk-guests
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  agent: drbd:resource
  parameters:
    on.north.address: 198.51.100.1:7788
    on.south.address: 198.51.100.2:7788
    protocol: C
    resource: guests
    volume.0.device: /dev/drbd0
    volume.0.disk: /dev/sdb1
    volume.0.meta-disk: internal
  clone:
    notify: true
    promotable: {}
---
# From etc/ha.d/haresources:1: drbddisk::pool
# etc/ha.d/haresources:1: drbddisk::pool: drbddisk made the disk primary where it was started, and the init
#   script drbd brought both sides up; here Resource/drbddisk-pool is on both nodes and promoted on one, and
#   what needs the disk is where it is promoted. Take the init script drbd out of the boot
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: drbddisk-pool
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  agent: drbd:resource
  parameters:
    on.north.address: 198.51.100.1:7789
    on.south.address: 198.51.100.2:7789
    protocol: C
    resource: pool
    volume.0.device: /dev/drbd1
    volume.0.disk: /dev/sdb2
    volume.0.meta-disk: internal
  clone:
    notify: true
    promotable: {}
---
# From etc/ha.d/haresources:1: LVM::pool
# etc/ha.d/haresources:1: LVM::pool: the Heartbeat 1 script no longer exists; ocf:heartbeat:LVM replaces it
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: LVM-pool
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  agent: ocf:heartbeat:LVM
  parameters:
    volgrpname: pool
---
# From etc/ha.d/haresources:1: iscsi-target
# etc/ha.d/haresources:1: iscsi-target: the targets of ietd.conf replace the init script: Resource/iscsi-target,
#   Resource/mail
# etc/iet/ietd.conf:8: Lun 0 Path=/dev/drbd0,Type=blockio,ScsiId=guests,ScsiSN=4f1c20aa: ScsiId is not kept: LIO
#   makes the SCSI ID from the serial number
# etc/iet/ietd.conf:5: Target iqn.2009-03.org.example:guests: initiators will see a new WWID for each disk,
#   since LIO cannot present the SCSI ID as IET did. Log them out before the cut-over; afterwards correct their
#   multipath.conf and paths in /dev/disk/by-id. VMware may take a datastore for a snapshot
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: iscsi-target
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  agent: iscsi:target # was lsb:iscsi-target
  parameters:
    implementation: lio
    initiators: iqn.2009-03.org.example:xen1,iqn.2009-03.org.example:xen2
    iqn: iqn.2009-03.org.example:guests
    lun.0.device: /dev/drbd0
    lun.0.product: VIRTUAL-DISK
    lun.0.serial: 4f1c20aa
    lun.0.vendor: IET
    mutual-user: san
    user: xen
  secretParameters:
    mutual-password:
      secret: iscsi-target
      key: mutual-password
    password:
      secret: iscsi-target
      key: password
---
# From etc/iet/ietd.conf:12: Target iqn.2009-03.org.example:mail
# etc/iet/ietd.conf:14: Lun 0 path=/dev/pool/mail,type=fileio,IOMode=wb: the write cache is off, because a
#   failover would lose acknowledged writes
# etc/iet/ietd.conf:14: Lun 0 path=/dev/pool/mail,type=fileio,IOMode=wb: it has no ScsiSN, so initiators will
#   see a new serial number; to keep the one that IET made up, set the parameter lun.N.serial to what sg_inq
#   shows on an initiator
# etc/iet/ietd.conf:12: Target iqn.2009-03.org.example:mail: initiators will see a new WWID for each disk, since
#   LIO cannot present the SCSI ID as IET did. Log them out before the cut-over; afterwards correct their
#   multipath.conf and paths in /dev/disk/by-id. VMware may take a datastore for a snapshot
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: mail
  annotations:
    imported-from: etc/iet/ietd.conf:12
spec:
  agent: iscsi:target
  parameters:
    implementation: lio
    iqn: iqn.2009-03.org.example:mail
    lun.0.device: /dev/pool/mail
    lun.0.product: VIRTUAL-DISK
    lun.0.vendor: IET
    lun.3.device: /dev/pool/archive
    lun.3.product: VIRTUAL-DISK
    lun.3.read-only: "true"
    lun.3.serial: 77e0b1
    lun.3.vendor: IET
---
# From etc/ha.d/haresources:1: line of north
# etc/ha.d/haresources:1: line of north: drbddisk-guests is no member: Group/north-services is where
#   drbddisk-guests is promoted (a Colocation), and starts after that (an Order); before, other members started
#   sooner than it
# etc/ha.d/haresources:1: line of north: drbddisk-pool is no member: Group/north-services is where drbddisk-pool
#   is promoted (a Colocation), and starts after that (an Order); before, other members started sooner than it
apiVersion: microkernel/v1
kind: Group
metadata:
  name: north-services
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  members:
  - LVM-pool
  - iscsi-target
  - mail
  - IPaddr-192.0.2.50
---
# From etc/ha.d/haresources:1: north
apiVersion: microkernel/v1
kind: Location
metadata:
  name: north-services-at-home
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  resource: north-services
  node: north
  score: 100
---
# From etc/ha.d/haresources:1: line of north
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: north-services-with-drbddisk-guests
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  resource: north-services
  with: drbddisk-guests
  score: INFINITY
  withRole: Promoted
---
# From etc/ha.d/haresources:1: line of north
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: north-services-with-drbddisk-pool
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  resource: north-services
  with: drbddisk-pool
  score: INFINITY
  withRole: Promoted
---
# From etc/ha.d/haresources:1: line of north
apiVersion: microkernel/v1
kind: Order
metadata:
  name: drbddisk-guests-then-north-services
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  first: drbddisk-guests
  then: north-services
  firstAction: Promote
  thenAction: Start
---
# From etc/ha.d/haresources:1: line of north
apiVersion: microkernel/v1
kind: Order
metadata:
  name: drbddisk-pool-then-north-services
  annotations:
    imported-from: etc/ha.d/haresources:1
spec:
  first: drbddisk-pool
  then: north-services
  firstAction: Promote
  thenAction: Start
