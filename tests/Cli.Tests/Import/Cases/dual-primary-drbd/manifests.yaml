# From cluster.conf:3: <cluster name="cutting-room" config_version="6">
# cluster.conf:3: name="cutting-room": the name is a setting of each node's daemon (cluster: cutting-room), here
#   a note only
# cluster.conf:16: two_node="1": with cman each of two nodes continued alone at once; here the survivor
#   continues once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum
#   meanwhile
# cluster.conf:16: expected_votes="1": votes are counted from the Node objects: one each
# and from openais.conf:1: totem {}
# cluster.conf:2 says: Made up: two editing stations that both write to one replicated disk; cman is there for
#   its fencing alone.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: cutting-room
    imported-from: cluster.conf:3
spec:
  postJoinDelay: 25s # was post_join_delay=25
  ringMode: Passive
  gracePeriod: 6s600ms # corosync tolerated 6s600ms: token and consensus
---
# From cluster.conf:8: <clusternode nodeid="1" name="reel.post.example.com">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: reel.post.example.com
  annotations:
    imported-from: cluster.conf:8
---
# From cluster.conf:11: <clusternode nodeid="2" name="splice.post.example.com">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: splice.post.example.com
  annotations:
    imported-from: cluster.conf:11
---
# From cluster.conf:5: <fencedevice agent="fence_apc" name="rack" ipaddr="172.22.0.9" login="cutter"
#   passwd="***">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: rack
  annotations:
    imported-from: cluster.conf:5
spec:
  values:
    passwd: hush
---
# From cluster.conf:5: <fencedevice agent="fence_apc" name="rack" ipaddr="172.22.0.9" login="cutter"
#   passwd="***">
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: rack
  annotations:
    imported-from: cluster.conf:5
spec:
  agent: fence_apc
  parameters:
    ipaddr: 172.22.0.9
    login: cutter
  secretParameters:
    passwd:
      secret: rack
      key: passwd
---
# From cluster.conf:9: <method name="outlet">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: reel.post.example.com-1
  annotations:
    imported-from: cluster.conf:9
spec:
  node: reel.post.example.com
  level: 1
  devices:
  - device: rack
    parameters:
      port: "11"
---
# From cluster.conf:12: <method name="outlet">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: splice.post.example.com-1
  annotations:
    imported-from: cluster.conf:12
spec:
  node: splice.post.example.com
  level: 1
  devices:
  - device: rack
    parameters:
      port: "12"
---
# From drbd.conf:8: resource footage {}
# drbd.conf:10: allow-two-primaries: parameter dual-primary, and promotable max 2: both sides are promoted. Only
#   a cluster file system may be on it
# Take the init script drbd out of the boot: the cluster brings the disk up.
# drbd.conf:12 says: For both hosts, unless one says otherwise.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: footage
  annotations:
    imported-from: drbd.conf:8
spec:
  agent: drbd:resource
  parameters:
    dual-primary: "true"
    on.reel.post.example.com.address: 172.22.1.31:7794
    on.splice.post.example.com.address: 172.22.1.32:7794
    on.splice.post.example.com.volume.0.disk: /dev/replaced/footage
    protocol: C
    resource: footage
    resync-rate: 70M
    volume.0.device: /dev/drbd4
    volume.0.disk: /dev/stripe/footage
    volume.0.meta-disk: internal
  clone:
    notify: true
    promotable:
      max: 2
