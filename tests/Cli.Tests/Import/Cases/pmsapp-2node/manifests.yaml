# From cluster.conf.v4:2: <cluster config_version="4" name="pmsappcluster">
# cluster.conf.v4:2: name="pmsappcluster": the name is a setting of each node's daemon (cluster: pmsappcluster),
#   here a note only
# cluster.conf.v4:3: two_node="1": with cman each of two nodes continued alone at once; here the survivor
#   continues once the other is fenced; a witness, a third node that votes and runs nothing, keeps its quorum
#   meanwhile
# cluster.conf.v4:3: expected_votes="1": votes are counted from the Node objects: one each
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: pmsappcluster
    imported-from: cluster.conf.v4:2
---
# From cluster.conf.v4:5: <clusternode name="pmsapp1" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp1
  annotations:
    imported-from: cluster.conf.v4:5
---
# From cluster.conf.v4:12: <clusternode name="pmsapp2" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp2
  annotations:
    imported-from: cluster.conf.v4:12
---
# From cluster.conf.v4:21: <fencedevice agent="fence_disable" name="no_fence">
# cluster.conf.v4:21: agent="fence_disable": kept, but it answered well without doing anything, so data was at
#   risk whenever the networks failed. Nothing is recovered here without proof: put a real agent in its place
#   (--fence-agent fence_disable=NAME)
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: no_fence
  annotations:
    imported-from: cluster.conf.v4:21
spec:
  agent: fence_disable
---
# From cluster.conf.v4:7: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp1-1
  annotations:
    imported-from: cluster.conf.v4:7
spec:
  node: pmsapp1
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf.v4:14: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp2-1
  annotations:
    imported-from: cluster.conf.v4:14
spec:
  node: pmsapp2
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf.v4:32: <ip address="192.168.0.20" monitor_link="on">
# cluster.conf.v4:32: monitor_link="on": IPaddr2 sees whether the address is there, not whether the link is up;
#   an ocf:heartbeat:ethmonitor resource watches links
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-192.168.0.20
  annotations:
    imported-from: cluster.conf.v4:32
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 192.168.0.20
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf.v4:25: <script file="/etc/init.d/swraid" name="swraid">
# cluster.conf.v4:25: file="/etc/init.d/swraid": lsb:swraid: start and stop end after 90s (rgmanager waited
#   without end), and status must be as the LSB says: 0 runs, 3 does not, anything else failed
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: swraid
  annotations:
    imported-from: cluster.conf.v4:25
spec:
  agent: lsb:swraid
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf.v4:26: <fs device="/dev/md0" fstype="ext4" mountpoint="/sharedstorage" name="sharedvol">
# cluster.conf.v4:26: <fs>: without force_unmount rgmanager failed to stop while processes used it; Filesystem
#   ends these processes, as the node would be fenced otherwise (parameter force_unmount)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: sharedvol
  annotations:
    imported-from: cluster.conf.v4:26
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/md0
    directory: /sharedstorage
    fstype: ext4
  operations:
  - operation: Start
    timeout: 15m
  - operation: Stop
    timeout: 1m
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf.v4:28: <nfsclient name="nfsclients" options="rw,no_root_squash" target="192.168.0.0/24">
# cluster.conf.v4:28: <nfsclient>: there is no fsid; 1133016769 is made from the path, the same on each node.
#   Clients that have it mounted must mount it again
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: sharednfs-nfsclients
  annotations:
    imported-from: cluster.conf.v4:28
spec:
  agent: ocf:heartbeat:exportfs
  parameters:
    clientspec: 192.168.0.0/24
    directory: /sharedstorage
    fsid: "1133016769"
    options: rw,no_root_squash
  operations:
  - operation: Start
    timeout: 40s
  - operation: Stop
    timeout: 40s
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf.v4:24: <service autostart="1" exclusive="0" name="clusvc" recovery="relocate">
# cluster.conf.v4:24: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m: after
#   that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: clusvc
  annotations:
    imported-from: cluster.conf.v4:24
spec:
  members:
  - ip-192.168.0.20
  - swraid
  - sharedvol
  - sharednfs-nfsclients
