# From cluster.conf:3: <cluster name="resolvers" config_version="17">
# cluster.conf:3: name="resolvers": the name is a setting of each node's daemon (cluster: resolvers), here a
#   note only
# cluster.conf:2 says: Made up: three resolvers with two floating addresses, and nothing that fences.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: resolvers
    imported-from: cluster.conf:3
spec:
  gracePeriod: 22s # cman tolerated 22s: token and consensus
---
# From cluster.conf:13: <clusternode nodeid="4" name="wren">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: wren
  annotations:
    imported-from: cluster.conf:13
---
# From cluster.conf:14: <clusternode nodeid="5" name="finch">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: finch
  annotations:
    imported-from: cluster.conf:14
---
# From cluster.conf:15: <clusternode nodeid="6" name="siskin">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: siskin
  annotations:
    imported-from: cluster.conf:15
---
# From cluster.conf:6: <ip monitor_link="on" address="198.51.100.53">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-198.51.100.53
  annotations:
    imported-from: cluster.conf:6
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 198.51.100.53
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:9: <ip address="203.0.113.53">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-203.0.113.53
  annotations:
    imported-from: cluster.conf:9
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 203.0.113.53
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:5: <service name="lookup-inside" recovery="relocate" exclusive="0" autostart="1">
# cluster.conf:5: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m: after
#   that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: lookup-inside
  annotations:
    imported-from: cluster.conf:5
spec:
  members:
  - ip-198.51.100.53
---
# From cluster.conf:8: <service name="lookup-guests" recovery="relocate">
# cluster.conf:8: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m: after
#   that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: lookup-guests
  annotations:
    imported-from: cluster.conf:8
spec:
  members:
  - ip-203.0.113.53
