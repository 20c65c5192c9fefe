# From alpha/etc/corosync.conf:1: totem {}
# alpha/etc/corosync.conf:3: cluster_name: twohosts: the name is a setting of each node's daemon (cluster:
#   twohosts), here a note only
# alpha/etc/corosync.conf:4: token: 3000: heartbeatTimeout 3s: silence on every ring, not loss of a token; move
#   it into gracePeriod, and a host that is off fails over sooner
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: twohosts
    imported-from: alpha/etc/corosync.conf:1
spec:
  heartbeatTimeout: 3s # was totem token=3000
  gracePeriod: 3s600ms # corosync tolerated 6s600ms: token and consensus
---
# From alpha/etc/corosync.conf:7: node {}
apiVersion: microkernel/v1
kind: Node
metadata:
  name: alpha
  annotations:
    imported-from: alpha/etc/corosync.conf:7
spec:
  attributes:
    iscsi-initiator-name: iqn.1994-05.com.example:alpha
---
# From alpha/etc/corosync.conf:12: node {}
apiVersion: microkernel/v1
kind: Node
metadata:
  name: beta
  annotations:
    imported-from: alpha/etc/corosync.conf:12
spec:
  attributes:
    iscsi-initiator-name: iqn.1994-05.com.example:beta
---
# From alpha/etc/corosync.conf:7: node {}
apiVersion: microkernel/v1
kind: Ring
metadata:
  name: ring0
  annotations:
    imported-from: alpha/etc/corosync.conf:7
spec:
  addresses:
  - node: alpha
    address: 10.0.0.1
  - node: beta
    address: 10.0.0.2
---
# From alpha/etc/drbd.d/db.res:1: resource db {}
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: db
  annotations:
    imported-from: alpha/etc/drbd.d/db.res:1
spec:
  values:
    shared-secret: s3cr3t
---
# From alpha/etc/drbd.d/web.res:2: resource web {}
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: web
  annotations:
    imported-from: alpha/etc/drbd.d/web.res:2
spec:
  values:
    shared-secret: s3cr3t
---
# From alpha/etc/targets.conf:2: <target iqn.2012-03.org.example:export>
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: export
  annotations:
    imported-from: alpha/etc/targets.conf:2
spec:
  values:
    mutual-password: s3cr3tmutual
    password: s3cr3tuser
---
# From alpha/etc/iscsi/nodes/record:1: record
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: login-disk
  annotations:
    imported-from: alpha/etc/iscsi/nodes/record:1
spec:
  values:
    password: s3cr3tchap
---
# From alpha/etc/drbd.d/db.res:1: resource db {}
# alpha/etc/drbd.d/db.res:6: become-primary-on alpha: a Location of 100 for the promoted role: it is promoted
#   there where nothing speaks against it, not only at boot
# alpha/etc/drbd.d/global_common.conf:6: fence-peer /usr/lib/drbd/crm-fence-peer.sh: the script reported to
#   Pacemaker that the peer is outdated; the driver asks the core instead
# Take the init script drbd out of the boot: the cluster brings the disk up.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: db
  annotations:
    imported-from: alpha/etc/drbd.d/db.res:1
spec:
  agent: drbd:resource
  parameters:
    after-sb-0pri: discard-zero-changes
    after-sb-1pri: discard-secondary
    after-sb-2pri: disconnect
    fencing: resource-and-stonith
    handlers.pri-on-incon-degr: "echo b > /proc/sysrq-trigger"
    net.cram-hmac-alg: sha1
    net.verify-alg: sha1
    on.alpha.address: 10.0.0.1:7791
    on.beta.address: 10.0.0.2:7791
    protocol: C
    resource: db
    resync-rate: 20M
    volume.0.device: /dev/drbd1
    volume.0.disk: /dev/vg0/db
    volume.0.meta-disk: internal
  secretParameters:
    shared-secret:
      secret: db
      key: shared-secret
  clone:
    notify: true
    promotable: {}
---
# From alpha/etc/drbd.d/web.res:2: resource web {}
# alpha/etc/drbd.d/global_common.conf:6: fence-peer /usr/lib/drbd/crm-fence-peer.sh: the script reported to
#   Pacemaker that the peer is outdated; the driver asks the core instead
# Take the init script drbd out of the boot: the cluster brings the disk up.
# alpha/etc/drbd.d/web.res:1 says: The web server's disks.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: web
  annotations:
    imported-from: alpha/etc/drbd.d/web.res:2
spec:
  agent: drbd:resource
  parameters:
    after-sb-0pri: discard-zero-changes
    after-sb-1pri: discard-secondary
    after-sb-2pri: disconnect
    fencing: resource-and-stonith
    handlers.pri-on-incon-degr: "echo b > /proc/sysrq-trigger"
    net.cram-hmac-alg: sha1
    on.alpha.address: 10.0.0.1:7790
    on.alpha.node-id: "0"
    on.beta.address: 10.0.0.2:7790
    on.beta.node-id: "1"
    on.beta.volume.1.disk: /dev/vg1/logs
    protocol: C
    resource: web
    resync-rate: 40M
    volume.0.device: /dev/drbd10
    volume.0.disk: /dev/vg0/web
    volume.0.meta-disk: internal
    volume.1.device: /dev/drbd11
    volume.1.disk: /dev/vg0/logs
    volume.1.meta-disk: internal
  secretParameters:
    shared-secret:
      secret: web
      key: shared-secret
  clone:
    notify: true
    promotable: {}
---
# From alpha/etc/sysconfig/network-scripts/ifcfg-bond0:1: ifcfg-bond0
# alpha/etc/sysconfig/network-scripts/ifcfg-bond0:4: ONBOOT=yes: the host's own network configuration brings it
#   up at boot and may continue to; the cluster adopts it
# beta/etc/sysconfig/network-scripts/ifcfg-bond0:4: ONBOOT=yes: the host's own network configuration brings it
#   up at boot and may continue to; the cluster adopts it
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
# alpha/etc/sysconfig/network-scripts/ifcfg-bond0:1 says: The wires to both switches.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: bond0
  annotations:
    imported-from: alpha/etc/sysconfig/network-scripts/ifcfg-bond0:1
spec:
  agent: bonding:bond
  parameters:
    device: bond0
    fail-over-mac: "1"
    miimon: 100ms
    mode: active-backup
    on-stop: keep # heartbeats may go over it
    on.beta.miimon: 250ms
    ports: eth0,eth1
    primary: eth0
  clone: {}
---
# From alpha/etc/sysconfig/network-scripts/ifcfg-br0:1: ifcfg-br0
# alpha/etc/sysconfig/network-scripts/ifcfg-br0:3: ONBOOT=yes: the host's own network configuration brings it up
#   at boot and may continue to; the cluster adopts it
# beta/etc/sysconfig/network-scripts/ifcfg-br0:3: ONBOOT=yes: the host's own network configuration brings it up
#   at boot and may continue to; the cluster adopts it
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: br0
  annotations:
    imported-from: alpha/etc/sysconfig/network-scripts/ifcfg-br0:1
spec:
  agent: bonding:bridge
  parameters:
    device: br0
    forward-delay: 4s
    on-stop: keep # heartbeats may go over it
    on.alpha.addresses: 192.168.7.1/24
    on.alpha.gateway: 192.168.7.254
    on.beta.addresses: 192.168.7.2/24
    on.beta.gateway: 192.168.7.254
    ports: bond0
    stp: "true"
  clone: {}
---
# From alpha/etc/multipath.conf:9: multipath {}
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: images
  annotations:
    imported-from: alpha/etc/multipath.conf:9
spec:
  agent: multipath:map
  parameters:
    alias: images
    no-path-retry: "12"
    on.beta.no-path-retry: queue
    wwid: "3600140512345678"
  clone: {}
---
# From alpha/etc/targets.conf:2: <target iqn.2012-03.org.example:export>
# alpha/etc/targets.conf:2: <target iqn.2012-03.org.example:export>: initiators will see a new WWID for LUN 1,
#   3. To keep the old one, set lun.N.scsi-id and lun.N.serial to what 'tgtadm --mode target --op show' prints
#   on the old host
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: export
  annotations:
    imported-from: alpha/etc/targets.conf:2
spec:
  agent: iscsi:target
  parameters:
    implementation: tgt
    initiators: 192.168.9.0/24
    iqn: iqn.2012-03.org.example:export
    lun.1.device: /dev/sdz
    lun.3.device: /dev/vg0/export
    lun.3.serial: export-1
    lun.3.write-cache: "false"
    mutual-user: host
    option.MaxRecvDataSegmentLength: "8192"
    user: guest
  secretParameters:
    mutual-password:
      secret: export
      key: mutual-password
    password:
      secret: export
      key: password
---
# From alpha/etc/iscsi/nodes/record:1: record
# alpha/etc/iscsi/nodes/record:1 says: BEGIN RECORD 2.1.8
# alpha/etc/iscsi/nodes/record:10 says: END RECORD
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: login-disk
  annotations:
    imported-from: alpha/etc/iscsi/nodes/record:1
spec:
  agent: iscsi:session
  parameters:
    noop-interval: 5s
    on.alpha.initiator-name: iqn.1994-05.com.example:alpha
    on.beta.initiator-name: iqn.1994-05.com.example:beta
    option.node.session.iscsi.InitialR2T: "No"
    portals: 192.168.9.1:3260
    replacement-timeout: 120s
    target: iqn.2012-03.org.example:disk
    user: alpha
  secretParameters:
    password:
      secret: login-disk
      key: password
  clone: {}
---
# From alpha/etc/drbd.d/db.res:1: resource db {}
apiVersion: microkernel/v1
kind: Location
metadata:
  name: db-primary-on-alpha
  annotations:
    imported-from: alpha/etc/drbd.d/db.res:1
spec:
  resource: db
  node: alpha
  score: 100
  role: Promoted
---
# From alpha/etc/targets.conf:2: <target iqn.2012-03.org.example:export>
apiVersion: microkernel/v1
kind: Location
metadata:
  name: export-only-where-it-is
  annotations:
    imported-from: alpha/etc/targets.conf:2
spec:
  resource: export
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: alpha
---
# From alpha/etc/iscsi/nodes/record:1: record
apiVersion: microkernel/v1
kind: Location
metadata:
  name: login-disk-only-where-it-is
  annotations:
    imported-from: alpha/etc/iscsi/nodes/record:1
spec:
  resource: login-disk
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: alpha
---
# From alpha/etc/sysconfig/network-scripts/ifcfg-br0:1: ifcfg-br0
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: br0-with-bond0
  annotations:
    imported-from: alpha/etc/sysconfig/network-scripts/ifcfg-br0:1
spec:
  resource: br0
  with: bond0
  score: INFINITY
---
# From alpha/etc/sysconfig/network-scripts/ifcfg-br0:1: ifcfg-br0
apiVersion: microkernel/v1
kind: Order
metadata:
  name: bond0-then-br0
  annotations:
    imported-from: alpha/etc/sysconfig/network-scripts/ifcfg-br0:1
spec:
  first: bond0
  then: br0
---
# From alpha/etc/iscsi/nodes/record:1: record
apiVersion: microkernel/v1
kind: Order
metadata:
  name: login-disk-then-images
  annotations:
    imported-from: alpha/etc/iscsi/nodes/record:1
spec:
  first: login-disk
  then: images
  kind: Optional
