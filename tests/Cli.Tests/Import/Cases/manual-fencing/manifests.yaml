# From cluster.conf:3: <cluster config_version="23" name="PrintShop">
# cluster.conf:3: name="PrintShop": the name is a setting of each node's daemon (cluster: PrintShop), here a
#   note only
# cluster.conf:15: two_node="1": with cman each of two nodes continued alone at once; here the survivor
#   continues once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum
#   meanwhile
# cluster.conf:15: expected_votes="1": votes are counted from the Node objects: one each
# cluster.conf:2 says: Made up: a print server. A graphical tool has left empty sections, and the porter is the
#   fence device.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: PrintShop
    imported-from: cluster.conf:3
spec:
  gracePeriod: 12s # cman tolerated 12s: token and consensus
---
# From cluster.conf:17: <clusternode nodeid="3" name="recto" votes="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: recto
  annotations:
    imported-from: cluster.conf:17
---
# From cluster.conf:20: <clusternode nodeid="4" name="verso" votes="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: verso
  annotations:
    imported-from: cluster.conf:20
---
# From cluster.conf:13: <fencedevice agent="fence_manual" name="porter">
# cluster.conf:13: agent="fence_manual": kept, but it only asked an operator to switch the node off and never
#   proved it; no current package contains it. Replace it with a real agent (--fence-agent fence_manual=NAME);
#   until then, a lost node's resources are recovered only after an operator's confirmation
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: porter
  annotations:
    imported-from: cluster.conf:13
spec:
  agent: fence_manual
---
# From cluster.conf:18: <method name="ring-the-lodge">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: recto-1
  annotations:
    imported-from: cluster.conf:18
spec:
  node: recto
  level: 1
  devices:
  - device: porter
---
# From cluster.conf:21: <method name="ring-the-lodge">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: verso-1
  annotations:
    imported-from: cluster.conf:21
spec:
  node: verso
  level: 1
  devices:
  - device: porter
---
# From cluster.conf:8: <ip monitor_link="1" address="198.51.100.31">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-198.51.100.31
  annotations:
    imported-from: cluster.conf:8
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 198.51.100.31
---
# From cluster.conf:7: <script file="/etc/init.d/cups" name="spooler">
# cluster.conf:7: file="/etc/init.d/cups": lsb:cups: start and stop time out after 90s (rgmanager had no limit),
#   and status must follow the LSB: 0 means running, 3 stopped, and anything else failed
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: spooler
  annotations:
    imported-from: cluster.conf:7
spec:
  agent: lsb:cups
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
---
# From cluster.conf:6: <service name="PrintQueue" autostart="1">
apiVersion: microkernel/v1
kind: Group
metadata:
  name: PrintQueue
  annotations:
    imported-from: cluster.conf:6
spec:
  members:
  - ip-198.51.100.31
  - spooler
