# From cluster.conf:2: <cluster name="an-cluster" config_version="1">
# cluster.conf:2: name="an-cluster": the name is a setting of each node's daemon (cluster: an-cluster), here a
#   note only
# cluster.conf:3: two_node="1": with cman each of two nodes continued alone at once; here the survivor continues
#   once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum meanwhile
# cluster.conf:3: expected_votes="1": votes are counted from the Node objects: one each
# and from openais.conf:1: totem {}
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: an-cluster
    imported-from: cluster.conf:2
spec:
  postJoinDelay: 1m # was post_join_delay=60
  ringMode: Passive
---
# From cluster.conf:6: <clusternode name="an-node01.alteeve.com" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: an-node01.alteeve.com
  annotations:
    imported-from: cluster.conf:6
---
# From cluster.conf:13: <clusternode name="an-node02.alteeve.com" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: an-node02.alteeve.com
  annotations:
    imported-from: cluster.conf:13
---
# From cluster.conf:22: <fencedevice name="motoko" agent="fence_na" ipaddr="motoko.alteeve.com" login="motoko"
#   passwd="***" quiet="1">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: motoko
  annotations:
    imported-from: cluster.conf:22
spec:
  values:
    passwd: secret
---
# From cluster.conf:22: <fencedevice name="motoko" agent="fence_na" ipaddr="motoko.alteeve.com" login="motoko"
#   passwd="***" quiet="1">
# cluster.conf:22: agent="fence_na": kept, but no package carries the Node Assassin agent today; bring it along,
#   or put another in its place (--fence-agent fence_na=NAME)
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: motoko
  annotations:
    imported-from: cluster.conf:22
spec:
  agent: fence_na
  parameters:
    ipaddr: motoko.alteeve.com
    login: motoko
    quiet: "1"
  secretParameters:
    passwd:
      secret: motoko
      key: passwd
---
# From cluster.conf:8: <method name="node_assassin">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: an-node01.alteeve.com-1
  annotations:
    imported-from: cluster.conf:8
spec:
  node: an-node01.alteeve.com
  level: 1
  devices:
  - device: motoko
    parameters:
      port: "01"
---
# From cluster.conf:15: <method name="node_assassin">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: an-node02.alteeve.com-1
  annotations:
    imported-from: cluster.conf:15
spec:
  node: an-node02.alteeve.com
  level: 1
  devices:
  - device: motoko
    parameters:
      port: "02"
---
# From drbd.conf:10: resource r0 {}
# drbd.conf:13: allow-two-primaries: parameter dual-primary, and promotable max 2: both sides are promoted. Only
#   a cluster file system may be on it
# Take the init script drbd out of the boot: the cluster brings the disk up.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: r0
  annotations:
    imported-from: drbd.conf:10
spec:
  agent: drbd:resource
  parameters:
    dual-primary: "true"
    on.an-node01.alteeve.com.address: 10.0.0.71:7789
    on.an-node02.alteeve.com.address: 10.0.0.72:7789
    on.an-node02.alteeve.com.volume.0.disk: /dev/an-lvm02/lv02
    protocol: C
    resource: r0
    resync-rate: 33M
    volume.0.device: /dev/drbd0
    volume.0.disk: /dev/an-lvm01/lv02
    volume.0.meta-disk: internal
  clone:
    notify: true
    promotable:
      max: 2
