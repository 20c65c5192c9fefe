# From cluster.conf:3: <cluster name="orchard" config_version="2">
# cluster.conf:3: name="orchard": the name is a setting of each node's daemon (cluster: orchard), here a note
#   only
# cluster.conf:8: two_node="1": with cman each of two nodes continued alone at once; here the survivor continues
#   once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum meanwhile
# cluster.conf:8: expected_votes="1": votes are counted from the Node objects: one each
# cluster.conf:2 says: Made up: a pair on its first day, before anybody has declared fencing or a service.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: orchard
    imported-from: cluster.conf:3
spec:
  gracePeriod: 12s # cman tolerated 12s: token and consensus
---
# From cluster.conf:5: <clusternode nodeid="11" name="quince">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: quince
  annotations:
    imported-from: cluster.conf:5
---
# From cluster.conf:6: <clusternode nodeid="12" name="medlar">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: medlar
  annotations:
    imported-from: cluster.conf:6
