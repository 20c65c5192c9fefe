# From cluster.conf:3: <cluster name="pmsappcluster" config_version="1">
# cluster.conf:3: name="pmsappcluster": the name is a setting of each node's daemon (cluster: pmsappcluster),
#   here a note only
# cluster.conf:4: two_node="1": with cman each of two nodes continued alone at once; here the survivor continues
#   once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum meanwhile
# cluster.conf:4: expected_votes="1": votes are counted from the Node objects: one each
# cluster.conf:2 says: Ward files, 2 nodes, step 1: members alone.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: pmsappcluster
    imported-from: cluster.conf:3
---
# From cluster.conf:6: <clusternode name="pmsapp1" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp1
  annotations:
    imported-from: cluster.conf:6
---
# From cluster.conf:7: <clusternode name="pmsapp2" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp2
  annotations:
    imported-from: cluster.conf:7
