# From cluster.conf:3: <cluster name="scanroom" config_version="31">
# cluster.conf:3: name="scanroom": the name is a setting of each node's daemon (cluster: scanroom), here a note
#   only
# cluster.conf:29: two_node="1": with cman each of two nodes continued alone at once; here the survivor
#   continues once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum
#   meanwhile
# cluster.conf:29: expected_votes="1": votes are counted from the Node objects: one each
# cluster.conf:2 says: Made up: a scanning office. A script unlocks the disk, which is mounted and exported to
#   two kinds of clients.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: scanroom
    imported-from: cluster.conf:3
spec:
  gracePeriod: 12s # cman tolerated 12s: token and consensus
---
# From cluster.conf:9: <clusternode nodeid="1" name="platen">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: platen
  annotations:
    imported-from: cluster.conf:9
---
# From cluster.conf:12: <clusternode nodeid="2" name="feeder">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: feeder
  annotations:
    imported-from: cluster.conf:12
---
# From cluster.conf:6: <fencedevice name="pretend" agent="fence_disable">
# cluster.conf:6: agent="fence_disable": kept, but it reported success without doing anything, so data was at
#   risk whenever the networks failed. Nothing is recovered here without proof: replace it with a real agent
#   (--fence-agent fence_disable=NAME)
# cluster.conf:5 says: It says yes and does nothing.
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: pretend
  annotations:
    imported-from: cluster.conf:6
spec:
  agent: fence_disable
---
# From cluster.conf:10: <method name="until-the-pdu-comes">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: platen-1
  annotations:
    imported-from: cluster.conf:10
spec:
  node: platen
  level: 1
  devices:
  - device: pretend
---
# From cluster.conf:13: <method name="until-the-pdu-comes">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: feeder-1
  annotations:
    imported-from: cluster.conf:13
spec:
  node: feeder
  level: 1
  devices:
  - device: pretend
---
# From cluster.conf:18: <ip monitor_link="on" address="192.0.2.77">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-192.0.2.77
  annotations:
    imported-from: cluster.conf:18
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 192.0.2.77
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:19: <script name="unlock" file="/etc/init.d/unlock-archive">
# cluster.conf:19: file="/etc/init.d/unlock-archive": lsb:unlock-archive: start and stop time out after 90s
#   (rgmanager had no limit), and status must follow the LSB: 0 means running, 3 stopped, and anything else
#   failed
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: unlock
  annotations:
    imported-from: cluster.conf:19
spec:
  agent: lsb:unlock-archive
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:20: <fs name="pages" mountpoint="/srv/pages" device="/dev/mapper/archive" fstype="xfs">
# cluster.conf:20: <fs>: without force_unmount, rgmanager failed to stop it while processes used it; Filesystem
#   kills these processes, because the node would otherwise be fenced (parameter force_unmount)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: pages
  annotations:
    imported-from: cluster.conf:20
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/mapper/archive
    directory: /srv/pages
    fstype: xfs
  operations:
  - operation: Start
    timeout: 15m
  - operation: Stop
    timeout: 1m
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:22: <nfsclient name="scanners" target="192.0.2.64/28" options="rw,sync">
# cluster.conf:22: <nfsclient>: there is no fsid; 1578270653 is made from the path, the same on each node.
#   Clients that have it mounted must mount it again
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: pages-nfs-scanners
  annotations:
    imported-from: cluster.conf:22
spec:
  agent: ocf:heartbeat:exportfs
  parameters:
    clientspec: 192.0.2.64/28
    directory: /srv/pages
    fsid: "1578270653"
    options: rw,sync
  operations:
  - operation: Start
    timeout: 40s
  - operation: Stop
    timeout: 40s
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:23: <nfsclient name="readers" target="*.reading.example.org" options="ro,all_squash">
# cluster.conf:23: <nfsclient>: there is no fsid; 1578270653 is made from the path, the same on each node.
#   Clients that have it mounted must mount it again
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: pages-nfs-readers
  annotations:
    imported-from: cluster.conf:23
spec:
  agent: ocf:heartbeat:exportfs
  parameters:
    clientspec: "*.reading.example.org"
    directory: /srv/pages
    fsid: "1578270653"
    options: ro,all_squash
  operations:
  - operation: Start
    timeout: 40s
  - operation: Stop
    timeout: 40s
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:17: <service name="archive" recovery="relocate" exclusive="0" autostart="1">
# cluster.conf:17: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m: after
#   that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: archive
  annotations:
    imported-from: cluster.conf:17
spec:
  members:
  - ip-192.0.2.77
  - unlock
  - pages
  - pages-nfs-scanners
  - pages-nfs-readers
