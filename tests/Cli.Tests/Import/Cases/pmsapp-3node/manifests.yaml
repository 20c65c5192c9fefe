# From cluster.conf.v4:2: <cluster config_version="4" name="pmsappcluster">
# cluster.conf.v4:2: name="pmsappcluster": the name is a setting of each node's daemon (cluster: pmsappcluster),
#   here a note only
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: pmsappcluster
    imported-from: cluster.conf.v4:2
---
# From cluster.conf.v4:4: <clusternode name="pmsapp1" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp1
  annotations:
    imported-from: cluster.conf.v4:4
---
# From cluster.conf.v4:11: <clusternode name="pmsapp2" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp2
  annotations:
    imported-from: cluster.conf.v4:11
---
# From cluster.conf.v4:18: <clusternode name="pmsapp3" nodeid="3">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp3
  annotations:
    imported-from: cluster.conf.v4:18
---
# From cluster.conf.v4:27: <fencedevice agent="fence_disable" name="no_fence">
# cluster.conf.v4:27: agent="fence_disable": kept, but it answered well without doing anything, so data was at
#   risk whenever the networks failed. Nothing is recovered here without proof: put a real agent in its place
#   (--fence-agent fence_disable=NAME)
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: no_fence
  annotations:
    imported-from: cluster.conf.v4:27
spec:
  agent: fence_disable
---
# From cluster.conf.v4:6: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp1-1
  annotations:
    imported-from: cluster.conf.v4:6
spec:
  node: pmsapp1
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf.v4:13: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp2-1
  annotations:
    imported-from: cluster.conf.v4:13
spec:
  node: pmsapp2
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf.v4:20: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp3-1
  annotations:
    imported-from: cluster.conf.v4:20
spec:
  node: pmsapp3
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf.v4:38: <ip address="192.168.0.20" monitor_link="on">
# cluster.conf.v4:38: monitor_link="on": IPaddr2 sees whether the address is there, not whether the link is up;
#   an ocf:heartbeat:ethmonitor resource watches links
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-192.168.0.20
  annotations:
    imported-from: cluster.conf.v4:38
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 192.168.0.20
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf.v4:31: <script file="/etc/init.d/swraid" name="swraid">
# cluster.conf.v4:31: file="/etc/init.d/swraid": lsb:swraid: start and stop end after 90s (rgmanager waited
#   without end), and status must be as the LSB says: 0 runs, 3 does not, anything else failed
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: swraid
  annotations:
    imported-from: cluster.conf.v4:31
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
# From cluster.conf.v4:32: <fs device="/dev/md0" fstype="ext4" mountpoint="/sharedstorage" name="sharedvol">
# cluster.conf.v4:32: <fs>: without force_unmount rgmanager failed to stop while processes used it; Filesystem
#   ends these processes, as the node would be fenced otherwise (parameter force_unmount)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: sharedvol
  annotations:
    imported-from: cluster.conf.v4:32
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
# From cluster.conf.v4:34: <nfsclient name="nfsclients" options="rw,no_root_squash" target="192.168.0.0/24">
# cluster.conf.v4:34: <nfsclient>: there is no fsid; 1133016769 is made from the path, the same on each node.
#   Clients that have it mounted must mount it again
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: sharednfs-nfsclients
  annotations:
    imported-from: cluster.conf.v4:34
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
# From targets.conf:1: <target iqn.2012-03.org.pmsapp:pmsapp1.disk>
# targets.conf:1: <target iqn.2012-03.org.pmsapp:pmsapp1.disk>: its name has pmsapp1 in it, so it is that
#   node's; no folder says which host the file is of
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: pmsapp1.disk
  annotations:
    imported-from: targets.conf:1
spec:
  agent: iscsi:target
  parameters:
    implementation: tgt
    iqn: iqn.2012-03.org.pmsapp:pmsapp1.disk
    lun.1.device: /dev/vdb
---
# From cluster.conf.v4:30: <service autostart="1" exclusive="0" name="clusvc" recovery="relocate">
# cluster.conf.v4:30: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m: after
#   that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: clusvc
  annotations:
    imported-from: cluster.conf.v4:30
spec:
  members:
  - ip-192.168.0.20
  - swraid
  - sharedvol
  - sharednfs-nfsclients
---
# From targets.conf:1: <target iqn.2012-03.org.pmsapp:pmsapp1.disk>
apiVersion: microkernel/v1
kind: Location
metadata:
  name: pmsapp1.disk-only-where-it-is
  annotations:
    imported-from: targets.conf:1
spec:
  resource: pmsapp1.disk
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: pmsapp1
