# From corosync.conf:2: totem {}
# corosync.conf:5: token: 1000: heartbeatTimeout 1s: silence on every ring, not loss of a token; move it into
#   gracePeriod, and a host that is off fails over sooner
# and from corosync.conf:37: quorum {}
# corosync.conf:1 says: Made up: two hosts on two multicast rings that take turns, as of corosync 1.4.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: corosync.conf:2
spec:
  heartbeatTimeout: 1s # was totem token=1000
  ringMode: Passive
  waitForAll: true
  gracePeriod: 1s200ms # corosync tolerated 2s200ms: token and consensus
---
# From corosync.conf:24: node {}
apiVersion: microkernel/v1
kind: Node
metadata:
  name: one
  annotations:
    imported-from: corosync.conf:24
---
# From corosync.conf:30: node {}
apiVersion: microkernel/v1
kind: Node
metadata:
  name: two
  annotations:
    imported-from: corosync.conf:30
---
# From corosync.conf:24: node {}
apiVersion: microkernel/v1
kind: Ring
metadata:
  name: ring0
  annotations:
    imported-from: corosync.conf:24
spec:
  addresses:
  - node: one
    address: 10.20.1.1
  - node: two
    address: 10.20.1.2
  multicast:
    address: 239.255.1.1
  mtu: 1400
---
# From corosync.conf:24: node {}
apiVersion: microkernel/v1
kind: Ring
metadata:
  name: ring1
  annotations:
    imported-from: corosync.conf:24
spec:
  port: 5407
  addresses:
  - node: one
    address: 10.20.2.1
  - node: two
    address: 10.20.2.2
  multicast:
    address: 239.255.2.1
    ttl: 3
  mtu: 1400
