# From cluster.conf:3: <cluster name="an-cluster" config_version="1">
# cluster.conf:3: name="an-cluster": the name is a setting of each node's daemon (cluster: an-cluster), here a
#   note only
# cluster.conf:4: two_node="1": with cman each of two nodes continued alone at once; here the survivor continues
#   once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum meanwhile
# cluster.conf:4: expected_votes="1": votes are counted from the Node objects: one each
# cluster.conf:2 says: Two nodes and a power switch built by hand; no services yet.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: an-cluster
    imported-from: cluster.conf:3
spec:
  postJoinDelay: 1m # was post_join_delay=60
---
# From cluster.conf:7: <clusternode name="an-node01.alteeve.com" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: an-node01.alteeve.com
  annotations:
    imported-from: cluster.conf:7
---
# From cluster.conf:14: <clusternode name="an-node02.alteeve.com" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: an-node02.alteeve.com
  annotations:
    imported-from: cluster.conf:14
---
# From cluster.conf:23: <fencedevice agent="fence_na" name="motoko" ipaddr="motoko.alteeve.com" login="motoko"
#   passwd="***" quiet="1">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: motoko
  annotations:
    imported-from: cluster.conf:23
spec:
  values:
    passwd: secret
---
# From cluster.conf:23: <fencedevice agent="fence_na" name="motoko" ipaddr="motoko.alteeve.com" login="motoko"
#   passwd="***" quiet="1">
# cluster.conf:23: agent="fence_na": kept, but no package carries the Node Assassin agent today; bring it along,
#   or put another in its place (--fence-agent fence_na=NAME)
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: motoko
  annotations:
    imported-from: cluster.conf:23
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
# From cluster.conf:9: <method name="node_assassin">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: an-node01.alteeve.com-1
  annotations:
    imported-from: cluster.conf:9
spec:
  node: an-node01.alteeve.com
  level: 1
  devices:
  - device: motoko
    parameters:
      port: "01"
---
# From cluster.conf:16: <method name="node_assassin">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: an-node02.alteeve.com-1
  annotations:
    imported-from: cluster.conf:16
spec:
  node: an-node02.alteeve.com
  level: 1
  devices:
  - device: motoko
    parameters:
      port: "02"
