# From cib.xml:4: <configuration>
# cib.xml:7: <nvpair>: noQuorumPolicy Freeze: without quorum running resources continue, and nothing is started;
#   of two nodes the survivor has quorum as soon as the other is fenced
# cib.xml:2 says: Made up: a saved CIB with its state.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: cib.xml:4
spec:
  noQuorumPolicy: Freeze
  stickiness: 0 # Pacemaker's default
  startFailureIsFatal: true # Pacemaker's default
---
# From cib.xml:13: <node id="1" uname="left">
# cib.xml:64: <nvpair>: it applied until the node restarted, but as a field of the Node it is permanent
apiVersion: microkernel/v1
kind: Node
metadata:
  name: left
  annotations:
    imported-from: cib.xml:13
spec:
  attributes:
    pingd: "1000"
---
# From cib.xml:14: <node id="2" uname="right">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: right
  annotations:
    imported-from: cib.xml:14
---
# From cib.xml:38: <primitive id="shooter" class="stonith" type="fence_ipmilan">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: shooter
  annotations:
    imported-from: cib.xml:38
spec:
  values:
    password: s3cr3t
---
# From cib.xml:38: <primitive id="shooter" class="stonith" type="fence_ipmilan">
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: shooter
  annotations:
    imported-from: cib.xml:38
spec:
  agent: fence_ipmilan
  secretParameters:
    password:
      secret: shooter
      key: password
---
# From cib.xml:38: <primitive id="shooter" class="stonith" type="fence_ipmilan">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: left-1
  annotations:
    imported-from: cib.xml:38
spec:
  node: left
  level: 1
  devices:
  - device: shooter
  powerOn: true
---
# From cib.xml:38: <primitive id="shooter" class="stonith" type="fence_ipmilan">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: right-1
  annotations:
    imported-from: cib.xml:38
spec:
  node: right
  level: 1
  devices:
  - device: shooter
  powerOn: true
---
# From cib.xml:18: <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
# cib.xml:17 says: The address that clients know.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: address
  annotations:
    imported-from: cib.xml:18
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 10.2.2.2
  operations:
  - operation: Monitor
    interval: 10s
    depth: 10
---
# From cib.xml:32: <primitive id="disk" class="ocf" provider="linbit" type="drbd">
# cib.xml:26: it was known as disk-clone.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: disk
  annotations:
    imported-from: cib.xml:32
spec:
  agent: ocf:linbit:drbd
  parameters:
    drbd_resource: r0
  stickiness: 1 # Pacemaker's default for clones
  clone:
    notify: true
    promotable: {}
---
# From cib.xml:44: <primitive id="old" class="heartbeat" type="IPaddr">
# cib.xml:44: <primitive>: the Heartbeat 1 script no longer exists; ocf:heartbeat:IPaddr replaces it
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: old
  annotations:
    imported-from: cib.xml:44
spec:
  agent: ocf:heartbeat:IPaddr
  parameters:
    ip: 10.2.2.3/24/eth0
---
# From cib.xml:51: <rsc_colocation id="c1" score="INFINITY" rsc="address" with-rsc="disk-clone"
#   with-rsc-role="Master">
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: c1
  annotations:
    imported-from: cib.xml:51
spec:
  resource: address
  with: disk
  score: INFINITY
  withRole: Promoted
---
# From cib.xml:52: <rsc_order id="o1" first="disk-clone" first-action="promote" then="address"
#   then-action="start">
apiVersion: microkernel/v1
kind: Order
metadata:
  name: o1
  annotations:
    imported-from: cib.xml:52
spec:
  first: disk
  then: address
  firstAction: Promote
  thenAction: Start
---
# From cib.xml:57: <alert id="mail" path="/usr/local/bin/mail">
apiVersion: microkernel/v1
kind: Alert
metadata:
  name: mail
  annotations:
    imported-from: cib.xml:57
spec:
  script:
    path: /usr/local/bin/mail
    user: hacluster
