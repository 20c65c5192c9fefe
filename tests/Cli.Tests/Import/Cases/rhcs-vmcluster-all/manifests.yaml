# From cluster.conf.esx:2: <cluster name="VMCluster" config_version="6">
# cluster.conf.esx:2: name="VMCluster": the name is a setting of each node's daemon (cluster: VMCluster), here a
#   note only
# cluster.conf.esx:15: two_node="1": with cman each of two nodes continued alone at once; here the survivor
#   continues once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum
#   meanwhile
# cluster.conf.esx:15: expected_votes="1": votes are counted from the Node objects: one each
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: VMCluster
    imported-from: cluster.conf.esx:2
---
# From cluster.conf.esx:4: <clusternode name="vapp1" votes="1" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: vapp1
  annotations:
    imported-from: cluster.conf.esx:4
---
# From cluster.conf.esx:9: <clusternode name="vapp2" votes="1" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: vapp2
  annotations:
    imported-from: cluster.conf.esx:9
---
# From cluster.conf.esx:17: <fencedevice agent="fence_esxi" name="esxnode1" server="10.1.4.20" username="root"
#   password="***">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: esxnode1
  annotations:
    imported-from: cluster.conf.esx:17
spec:
  values:
    password: b0gus
---
# From cluster.conf.esx:17: <fencedevice agent="fence_esxi" name="esxnode1" server="10.1.4.20" username="root"
#   password="***">
# cluster.conf.esx:17: agent="fence_esxi": kept, but no package carries it today; fence_vmware_soap and
#   fence_vmware_rest do its work with other parameters: server is ip, vmname is plug, operation goes
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: esxnode1
  annotations:
    imported-from: cluster.conf.esx:17
spec:
  agent: fence_esxi
  parameters:
    server: 10.1.4.20
    username: root
  secretParameters:
    password:
      secret: esxnode1
      key: password
---
# From cluster.conf.esx:6: <method name="single">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: vapp1-1
  annotations:
    imported-from: cluster.conf.esx:6
spec:
  node: vapp1
  level: 1
  devices:
  - device: esxnode1
    parameters:
      operation: "off"
      vmname: vapp1
---
# From cluster.conf.esx:11: <method name="single">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: vapp2-1
  annotations:
    imported-from: cluster.conf.esx:11
spec:
  node: vapp2
  level: 1
  devices:
  - device: esxnode1
    parameters:
      operation: "off"
      vmname: vapp2
---
# From cluster.conf.esx:23: <ip address="10.1.4.150" monitor_link="1">
# cluster.conf.esx:23: monitor_link="1": IPaddr2 sees whether the address is there, not whether the link is up;
#   an ocf:heartbeat:ethmonitor resource watches links
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-10.1.4.150
  annotations:
    imported-from: cluster.conf.esx:23
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 10.1.4.150
---
# From cluster.conf.esx:24: <script name="http" file="/etc/init.d/httpd">
# cluster.conf.esx:24: file="/etc/init.d/httpd": lsb:httpd: start and stop end after 90s (rgmanager waited
#   without end), and status must be as the LSB says: 0 runs, 3 does not, anything else failed
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: http
  annotations:
    imported-from: cluster.conf.esx:24
spec:
  agent: lsb:httpd
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
---
# From cluster.conf.esx:22: <service autostart="1" name="VirtualHTTP">
apiVersion: microkernel/v1
kind: Group
metadata:
  name: VirtualHTTP
  annotations:
    imported-from: cluster.conf.esx:22
spec:
  members:
  - ip-10.1.4.150
  - http
