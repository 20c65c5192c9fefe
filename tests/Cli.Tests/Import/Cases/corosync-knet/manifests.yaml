# From corosync.conf:2: totem {}
# corosync.conf:4: cluster_name: modern: the name is a setting of each node's daemon (cluster: modern), here a
#   note only
# corosync.conf:6: token: 200: heartbeatTimeout 200ms: silence on every ring, not loss of a token; move it into
#   gracePeriod, and a host that is off fails over sooner
# and from corosync.conf:40: quorum {}
# corosync.conf:1 says: Made up: three nodes of today on two links.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: modern
    imported-from: corosync.conf:2
spec:
  heartbeatInterval: 66ms
  heartbeatTimeout: 200ms # was totem token=200
  waitForAll: true
  gracePeriod: 1s670ms # corosync tolerated 1s870ms: token and consensus
---
# From corosync.conf:21: node {}
apiVersion: microkernel/v1
kind: Node
metadata:
  name: one
  annotations:
    imported-from: corosync.conf:21
---
# From corosync.conf:27: node {}
apiVersion: microkernel/v1
kind: Node
metadata:
  name: two.example.com
  annotations:
    imported-from: corosync.conf:27
---
# From corosync.conf:32: node {}
# corosync.conf:32: node {}: it has no valid name; its core must use the name node-3000
apiVersion: microkernel/v1
kind: Node
metadata:
  name: node-3000
  annotations:
    imported-from: corosync.conf:32
---
# From corosync.conf:21: node {}
apiVersion: microkernel/v1
kind: Ring
metadata:
  name: ring1
  annotations:
    imported-from: corosync.conf:21
spec:
  port: 5415
  addresses:
  - node: one
    address: 10.20.2.1
  - node: two.example.com
    address: 10.20.2.2
  - node: node-3000
    address: 10.20.2.3
