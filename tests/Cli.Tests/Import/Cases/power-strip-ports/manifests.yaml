# From cluster.conf:3: <cluster name="planetarium" config_version="8">
# cluster.conf:3: name="planetarium": the name is a setting of each node's daemon (cluster: planetarium), here a
#   note only
# cluster.conf:18: two_node="1": with cman each of two nodes continued alone at once; here the survivor
#   continues once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum
#   meanwhile
# cluster.conf:18: expected_votes="1": votes are counted from the Node objects: one each
# cluster.conf:2 says: Made up: nodes with full host names, on two ports of a switch whose agent no package
#   carries today.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: planetarium
    imported-from: cluster.conf:3
spec:
  postJoinDelay: 45s # was post_join_delay=45
  gracePeriod: 12s # cman tolerated 12s: token and consensus
---
# From cluster.conf:11: <clusternode nodeid="7" name="vega.dome.example.net">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: vega.dome.example.net
  annotations:
    imported-from: cluster.conf:11
---
# From cluster.conf:14: <clusternode nodeid="9" name="deneb.dome.example.net">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: deneb.dome.example.net
  annotations:
    imported-from: cluster.conf:14
---
# From cluster.conf:6: <fencedevice agent="fence_na" name="relay-box" quiet="1" login="dome"
#   ipaddr="relays.dome.example.net" passwd="***">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: relay-box
  annotations:
    imported-from: cluster.conf:6
spec:
  values:
    passwd: secret
---
# From cluster.conf:6: <fencedevice agent="fence_na" name="relay-box" quiet="1" login="dome"
#   ipaddr="relays.dome.example.net" passwd="***">
# cluster.conf:6: agent="fence_na": kept, but no current package contains the Node Assassin agent; install your
#   own copy, or replace it (--fence-agent fence_na=NAME)
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: relay-box
  annotations:
    imported-from: cluster.conf:6
spec:
  agent: fence_na
  parameters:
    ipaddr: relays.dome.example.net
    login: dome
    quiet: "1"
  secretParameters:
    passwd:
      secret: relay-box
      key: passwd
---
# From cluster.conf:12: <method name="relay">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: vega.dome.example.net-1
  annotations:
    imported-from: cluster.conf:12
spec:
  node: vega.dome.example.net
  level: 1
  devices:
  - device: relay-box
    parameters:
      port: "07"
---
# From cluster.conf:15: <method name="relay">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: deneb.dome.example.net-1
  annotations:
    imported-from: cluster.conf:15
spec:
  node: deneb.dome.example.net
  level: 1
  devices:
  - device: relay-box
    parameters:
      port: "04"
