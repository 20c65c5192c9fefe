# From cluster.conf:3: <cluster name="pmsappcluster" config_version="4">
# cluster.conf:3: name="pmsappcluster": the name is a setting of each node's daemon (cluster: pmsappcluster),
#   here a note only
# cluster.conf:2 says: Ward files, 3 nodes, step 4: shared storage over NFS.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: pmsappcluster
    imported-from: cluster.conf:3
---
# From cluster.conf:5: <clusternode name="pmsapp1" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp1
  annotations:
    imported-from: cluster.conf:5
---
# From cluster.conf:10: <clusternode name="pmsapp2" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp2
  annotations:
    imported-from: cluster.conf:10
---
# From cluster.conf:15: <clusternode name="pmsapp3" nodeid="3">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp3
  annotations:
    imported-from: cluster.conf:15
---
# From cluster.conf:22: <fencedevice name="no_fence" agent="fence_disable">
# cluster.conf:22: agent="fence_disable": kept, but it answered well without doing anything, so data was at risk
#   whenever the networks failed. Nothing is recovered here without proof: put a real agent in its place
#   (--fence-agent fence_disable=NAME)
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: no_fence
  annotations:
    imported-from: cluster.conf:22
spec:
  agent: fence_disable
---
# From cluster.conf:7: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp1-1
  annotations:
    imported-from: cluster.conf:7
spec:
  node: pmsapp1
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf:12: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp2-1
  annotations:
    imported-from: cluster.conf:12
spec:
  node: pmsapp2
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf:17: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp3-1
  annotations:
    imported-from: cluster.conf:17
spec:
  node: pmsapp3
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf:33: <ip address="192.168.0.20" monitor_link="on">
# cluster.conf:33: monitor_link="on": IPaddr2 sees whether the address is there, not whether the link is up; an
#   ocf:heartbeat:ethmonitor resource watches links
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-192.168.0.20
  annotations:
    imported-from: cluster.conf:33
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 192.168.0.20
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:26: <script name="swraid" file="/etc/init.d/swraid">
# cluster.conf:26: file="/etc/init.d/swraid": lsb:swraid: start and stop end after 90s (rgmanager waited without
#   end), and status must be as the LSB says: 0 runs, 3 does not, anything else failed
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: swraid
  annotations:
    imported-from: cluster.conf:26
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
# From cluster.conf:27: <fs name="sharedvol" device="/dev/md0" mountpoint="/sharedstorage" fstype="ext4">
# cluster.conf:27: <fs>: without force_unmount rgmanager failed to stop while processes used it; Filesystem ends
#   these processes, as the node would be fenced otherwise (parameter force_unmount)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: sharedvol
  annotations:
    imported-from: cluster.conf:27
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
# From cluster.conf:29: <nfsclient name="nfsclients" target="192.168.0.0/24" options="rw,no_root_squash">
# cluster.conf:29: <nfsclient>: there is no fsid; 1133016769 is made from the path, the same on each node.
#   Clients that have it mounted must mount it again
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: sharednfs-nfsclients
  annotations:
    imported-from: cluster.conf:29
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
# From cluster.conf:25: <service name="clusvc" autostart="1" exclusive="0" recovery="relocate">
# cluster.conf:25: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m: after
#   that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: clusvc
  annotations:
    imported-from: cluster.conf:25
spec:
  members:
  - ip-192.168.0.20
  - swraid
  - sharedvol
  - sharednfs-nfsclients
