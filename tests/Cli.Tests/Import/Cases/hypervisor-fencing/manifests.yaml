# From cluster.conf:3: <cluster config_version="40" name="Ticketing">
# cluster.conf:3: name="Ticketing": the name is a setting of each node's daemon (cluster: Ticketing), here a
#   note only
# cluster.conf:2 says: Made up: three guests on two hypervisors, which a script from the web switches off by
#   their machines' names.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: Ticketing
    imported-from: cluster.conf:3
spec:
  gracePeriod: 22s # cman tolerated 22s: token and consensus
---
# From cluster.conf:9: <clusternode nodeid="1" name="stalls">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: stalls
  annotations:
    imported-from: cluster.conf:9
---
# From cluster.conf:12: <clusternode nodeid="2" name="circle">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: circle
  annotations:
    imported-from: cluster.conf:12
---
# From cluster.conf:15: <clusternode nodeid="3" name="gallery">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: gallery
  annotations:
    imported-from: cluster.conf:15
---
# From cluster.conf:5: <fencedevice name="hall-a" agent="fence_esxi" username="fencer" password="***"
#   server="192.0.2.201">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: hall-a
  annotations:
    imported-from: cluster.conf:5
spec:
  values:
    password: s3cr3t
---
# From cluster.conf:6: <fencedevice name="hall-b" agent="fence_esxi" username="fencer" password="***"
#   server="192.0.2.202">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: hall-b
  annotations:
    imported-from: cluster.conf:6
spec:
  values:
    password: s3cr3t
---
# From cluster.conf:5: <fencedevice name="hall-a" agent="fence_esxi" username="fencer" password="***"
#   server="192.0.2.201">
# cluster.conf:5: agent="fence_esxi": kept, but no current package contains it; fence_vmware_soap and
#   fence_vmware_rest replace it with other parameters: server becomes ip, vmname becomes plug, and operation is
#   dropped
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: hall-a
  annotations:
    imported-from: cluster.conf:5
spec:
  agent: fence_esxi
  parameters:
    server: 192.0.2.201
    username: fencer
  secretParameters:
    password:
      secret: hall-a
      key: password
---
# From cluster.conf:6: <fencedevice name="hall-b" agent="fence_esxi" username="fencer" password="***"
#   server="192.0.2.202">
# cluster.conf:6: agent="fence_esxi": kept, but no current package contains it; fence_vmware_soap and
#   fence_vmware_rest replace it with other parameters: server becomes ip, vmname becomes plug, and operation is
#   dropped
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: hall-b
  annotations:
    imported-from: cluster.conf:6
spec:
  agent: fence_esxi
  parameters:
    server: 192.0.2.202
    username: fencer
  secretParameters:
    password:
      secret: hall-b
      key: password
---
# From cluster.conf:10: <method name="guest">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: stalls-1
  annotations:
    imported-from: cluster.conf:10
spec:
  node: stalls
  level: 1
  devices:
  - device: hall-a
    parameters:
      operation: "off"
      vmname: Box Office 1
---
# From cluster.conf:13: <method name="guest">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: circle-1
  annotations:
    imported-from: cluster.conf:13
spec:
  node: circle
  level: 1
  devices:
  - device: hall-a
    parameters:
      operation: "off"
      vmname: Box Office 2
---
# From cluster.conf:16: <method name="guest">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: gallery-1
  annotations:
    imported-from: cluster.conf:16
spec:
  node: gallery
  level: 1
  devices:
  - device: hall-b
    parameters:
      operation: "off"
      vmname: Box Office 3
---
# From cluster.conf:22: <ip address="192.0.2.90">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-192.0.2.90
  annotations:
    imported-from: cluster.conf:22
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 192.0.2.90
---
# From cluster.conf:21: <script file="/etc/init.d/seatmap" name="seatmap">
# cluster.conf:21: file="/etc/init.d/seatmap": lsb:seatmap: start and stop time out after 90s (rgmanager had no
#   limit), and status must follow the LSB: 0 means running, 3 stopped, and anything else failed
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: seatmap
  annotations:
    imported-from: cluster.conf:21
spec:
  agent: lsb:seatmap
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
---
# From cluster.conf:20: <service name="Bookings">
apiVersion: microkernel/v1
kind: Group
metadata:
  name: Bookings
  annotations:
    imported-from: cluster.conf:20
spec:
  members:
  - ip-192.0.2.90
  - seatmap
