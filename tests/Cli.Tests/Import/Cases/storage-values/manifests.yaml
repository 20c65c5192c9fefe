# From n1/etc/drbd.d/three.res:9: on n1 {}
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: n1
  annotations:
    imported-from: n1/etc/drbd.d/three.res:9
spec:
  attributes:
    iscsi-initiator-name: iqn.1994-05.com.RedHat:N1
---
# From n1/etc/drbd.d/three.res:14: on n2 {}
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: n2
  annotations:
    imported-from: n1/etc/drbd.d/three.res:14
---
# From n1/etc/drbd.d/three.res:19: on n3 {}
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: n3
  annotations:
    imported-from: n1/etc/drbd.d/three.res:19
---
# From n1/etc/drbd.d/three.res:2: resource three {}
# n1/etc/drbd.d/three.res:4: auto-promote yes: off: the cluster promotes, and opening the disk elsewhere does
#   not; parameter options.auto-promote yes brings it back
# Take the init script drbd out of the boot: the cluster brings the disk up.
# n1/etc/drbd.d/three.res:1 says: DRBD 9: two copies, a node that only votes, a link of their own between the
#   copies.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: three
  annotations:
    imported-from: n1/etc/drbd.d/three.res:2
spec:
  agent: drbd:resource
  parameters:
    net.verify-alg: crc32c
    on.n1.address: 10.0.0.1:7790
    on.n1.address-to.n2: 10.1.0.1:7790
    on.n1.node-id: "0"
    on.n2.address: 10.0.0.2:7790
    on.n2.address-to.n1: 10.1.0.2:7790
    on.n2.node-id: "1"
    on.n2.volume.0.device: /dev/drbd3
    on.n3.address: 10.0.0.3:7790
    on.n3.node-id: "2"
    on.n3.volume.0.device: /dev/drbd3
    on.n3.volume.0.disk: none
    options.on-no-quorum: suspend-io
    options.quorum: majority
    resource: three
    volume.0.device: /dev/drbd_three minor 3
    volume.0.disk: /dev/vg0/three
    volume.0.meta-disk: "/dev/sdc1 [0]"
  clone:
    notify: true
    promotable: {}
---
# From n1/etc/sysconfig/network-scripts/ifcfg-bond0:1: ifcfg-bond0
# n1/etc/sysconfig/network-scripts/ifcfg-bond0:3: ONBOOT=yes: the host's own network configuration brings it up
#   at boot and may continue to; the cluster adopts it
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: bond0
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-bond0:1
spec:
  agent: bonding:bond
  parameters:
    ad-select: "2"
    device: bond0
    lacp-rate: "1"
    miimon: 100ms
    mode: 802.3ad
    on-stop: keep # heartbeats may go over it
    ports: eth0,eth1
    xmit-hash-policy: "1"
  clone: {}
---
# From n1/etc/sysconfig/network-scripts/ifcfg-bond0.100:1: ifcfg-bond0.100
# n1/etc/sysconfig/network-scripts/ifcfg-bond0.100:3: ONBOOT=yes: the host's own network configuration brings it
#   up at boot and may continue to; the cluster adopts it
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: bond0.100
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-bond0.100:1
spec:
  agent: bonding:vlan
  parameters:
    device: bond0.100
    id: "100"
    link: bond0
    on-stop: keep # heartbeats may go over it
    on.n1.addresses: 10.0.100.1/24
  clone: {}
---
# From n1/etc/sysconfig/network-scripts/ifcfg-bond1:1: ifcfg-bond1
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: bond1
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-bond1:1
spec:
  agent: bonding:bond
  parameters:
    arp-interval: 1000ms
    arp-ip-target: 10.0.0.254
    arp-validate: "3"
    device: bond1
    miimon: 0ms
    mode: active-backup
    on-stop: keep # heartbeats may go over it
    ports: eth2,eth3
  clone: {}
---
# From n1/etc/sysconfig/network-scripts/ifcfg-br100:1: ifcfg-br100
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: br100
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-br100:1
spec:
  agent: bonding:bridge
  parameters:
    device: br100
    forward-delay: 0s
    on-stop: keep # heartbeats may go over it
    ports: bond0.100
    stp: "false"
  clone: {}
---
# From n1/etc/multipath.conf:2: multipath {}
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: oracle.data-1
  annotations:
    imported-from: n1/etc/multipath.conf:2
spec:
  agent: multipath:map
  parameters:
    alias: oracle.data-1
    failback: immediate
    features: 1 queue_if_no_path
    no-path-retry: queue
    option.rr_min_io_rq: "1"
    path-grouping-policy: group_by_prio
    wwid: 3600a098038303053453f463045727a6a
  clone: {}
---
# From n1/etc/multipath.conf:11: multipath {}
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: SATA_ST3500418AS_9VM0ABCD
  annotations:
    imported-from: n1/etc/multipath.conf:11
spec:
  agent: multipath:map
  parameters:
    wwid: SATA_ST3500418AS_9VM0ABCD
  clone: {}
---
# From n1/etc/targets.conf:1: <target iqn.2012-03.org.example:Export_1>
# n1/etc/targets.conf:3: write-cache on: off: cached writes would be lost with the host while the initiators
#   continue on another; for a target that never moves, set parameter lun.N.write-cache to true
# n1/etc/targets.conf:1: <target iqn.2012-03.org.example:Export_1>: initiators will see a new WWID for LUN 1. To
#   keep the old one, set lun.N.scsi-id and lun.N.serial to what 'tgtadm --mode target --op show' prints on the
#   old host
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: Export_1
  annotations:
    imported-from: n1/etc/targets.conf:1
spec:
  agent: iscsi:target
  parameters:
    implementation: tgt
    initiators: iqn.1994-05.com.RedHat:N2
    iqn: iqn.2012-03.org.example:Export_1
    lun.1.device: /dev/vg0/export
    lun.1.serial: export 1
---
# From n1/etc/iscsi/nodes/record:1: record
# n1/etc/iscsi/nodes/record:1 says: BEGIN RECORD 2.1.8
# n1/etc/iscsi/nodes/record:9 says: END RECORD
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: login-DiskStation.Target-1.5f2a
  annotations:
    imported-from: n1/etc/iscsi/nodes/record:1
spec:
  agent: iscsi:session
  parameters:
    interface: default
    login-retries: "8"
    noop-interval: 0s
    on.n1.initiator-name: iqn.1994-05.com.RedHat:N1
    "option.node.conn[0].iscsi.HeaderDigest": None
    option.node.session.timeo.replacement_timeout: "-1"
    portals: nas.example.org:3260
    target: iqn.2000-01.com.synology:DiskStation.Target-1.5f2a
  clone: {}
---
# From n1/etc/sysconfig/network-scripts/ifcfg-bond0:1: ifcfg-bond0
apiVersion: microkernel/v1
kind: Location
metadata:
  name: bond0-only-where-it-is
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-bond0:1
spec:
  resource: bond0
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: n1
---
# From n1/etc/sysconfig/network-scripts/ifcfg-bond0.100:1: ifcfg-bond0.100
apiVersion: microkernel/v1
kind: Location
metadata:
  name: bond0.100-only-where-it-is
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-bond0.100:1
spec:
  resource: bond0.100
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: n1
---
# From n1/etc/sysconfig/network-scripts/ifcfg-bond1:1: ifcfg-bond1
apiVersion: microkernel/v1
kind: Location
metadata:
  name: bond1-only-where-it-is
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-bond1:1
spec:
  resource: bond1
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: n1
---
# From n1/etc/sysconfig/network-scripts/ifcfg-br100:1: ifcfg-br100
apiVersion: microkernel/v1
kind: Location
metadata:
  name: br100-only-where-it-is
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-br100:1
spec:
  resource: br100
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: n1
---
# From n1/etc/multipath.conf:2: multipath {}
apiVersion: microkernel/v1
kind: Location
metadata:
  name: oracle.data-1-only-where-it-is
  annotations:
    imported-from: n1/etc/multipath.conf:2
spec:
  resource: oracle.data-1
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: n1
---
# From n1/etc/multipath.conf:11: multipath {}
apiVersion: microkernel/v1
kind: Location
metadata:
  name: SATA_ST3500418AS_9VM0ABCD-only-where-it-is
  annotations:
    imported-from: n1/etc/multipath.conf:11
spec:
  resource: SATA_ST3500418AS_9VM0ABCD
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: n1
---
# From n1/etc/targets.conf:1: <target iqn.2012-03.org.example:Export_1>
apiVersion: microkernel/v1
kind: Location
metadata:
  name: Export_1-only-where-it-is
  annotations:
    imported-from: n1/etc/targets.conf:1
spec:
  resource: Export_1
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: n1
---
# From n1/etc/iscsi/nodes/record:1: record
apiVersion: microkernel/v1
kind: Location
metadata:
  name: login-DiskStation.Target-1.5f2a-only-where-it-is
  annotations:
    imported-from: n1/etc/iscsi/nodes/record:1
spec:
  resource: login-DiskStation.Target-1.5f2a
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: n1
---
# From n1/etc/sysconfig/network-scripts/ifcfg-bond0.100:1: ifcfg-bond0.100
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: bond0.100-with-bond0
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-bond0.100:1
spec:
  resource: bond0.100
  with: bond0
  score: INFINITY
---
# From n1/etc/sysconfig/network-scripts/ifcfg-br100:1: ifcfg-br100
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: br100-with-bond0.100
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-br100:1
spec:
  resource: br100
  with: bond0.100
  score: INFINITY
---
# From n1/etc/sysconfig/network-scripts/ifcfg-bond0.100:1: ifcfg-bond0.100
apiVersion: microkernel/v1
kind: Order
metadata:
  name: bond0-then-bond0.100
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-bond0.100:1
spec:
  first: bond0
  then: bond0.100
---
# From n1/etc/sysconfig/network-scripts/ifcfg-br100:1: ifcfg-br100
apiVersion: microkernel/v1
kind: Order
metadata:
  name: bond0.100-then-br100
  annotations:
    imported-from: n1/etc/sysconfig/network-scripts/ifcfg-br100:1
spec:
  first: bond0.100
  then: br100
---
# From n1/etc/iscsi/nodes/record:1: record
apiVersion: microkernel/v1
kind: Order
metadata:
  name: login-DiskStation.Target-1.5f2a-then-oracle.data-1
  annotations:
    imported-from: n1/etc/iscsi/nodes/record:1
spec:
  first: login-DiskStation.Target-1.5f2a
  then: oracle.data-1
  kind: Optional
---
# From n1/etc/iscsi/nodes/record:1: record
apiVersion: microkernel/v1
kind: Order
metadata:
  name: login-DiskStation.Target-1.5f2a-then-SATA_ST3500418AS_9VM0ABCD
  annotations:
    imported-from: n1/etc/iscsi/nodes/record:1
spec:
  first: login-DiskStation.Target-1.5f2a
  then: SATA_ST3500418AS_9VM0ABCD
  kind: Optional
