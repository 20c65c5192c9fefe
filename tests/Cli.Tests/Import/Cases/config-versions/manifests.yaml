# From cluster.conf.current:2: <cluster name="tidegauge" config_version="12">
# cluster.conf.current:2: name="tidegauge": the name is a setting of each node's daemon (cluster: tidegauge),
#   here a note only
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: tidegauge
    imported-from: cluster.conf.current:2
spec:
  gracePeriod: 22s # cman tolerated 22s: token and consensus
---
# From cluster.conf.current:7: <clusternode nodeid="1" name="ebb">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: ebb
  annotations:
    imported-from: cluster.conf.current:7
---
# From cluster.conf.current:10: <clusternode nodeid="2" name="neap">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: neap
  annotations:
    imported-from: cluster.conf.current:10
---
# From cluster.conf.current:13: <clusternode nodeid="3" name="surge">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: surge
  annotations:
    imported-from: cluster.conf.current:13
---
# From cluster.conf.current:4: <fencedevice name="switchboard" agent="fence_wti" ipaddr="203.0.113.250"
#   passwd="***">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: switchboard
  annotations:
    imported-from: cluster.conf.current:4
spec:
  values:
    passwd: tiger
---
# From cluster.conf.current:4: <fencedevice name="switchboard" agent="fence_wti" ipaddr="203.0.113.250"
#   passwd="***">
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: switchboard
  annotations:
    imported-from: cluster.conf.current:4
spec:
  agent: fence_wti
  parameters:
    ipaddr: 203.0.113.250
  secretParameters:
    passwd:
      secret: switchboard
      key: passwd
---
# From cluster.conf.current:8: <method name="cut">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: ebb-1
  annotations:
    imported-from: cluster.conf.current:8
spec:
  node: ebb
  level: 1
  devices:
  - device: switchboard
    parameters:
      port: "5"
  powerOn: true
---
# From cluster.conf.current:11: <method name="cut">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: neap-1
  annotations:
    imported-from: cluster.conf.current:11
spec:
  node: neap
  level: 1
  devices:
  - device: switchboard
    parameters:
      port: "6"
  powerOn: true
---
# From cluster.conf.current:14: <method name="cut">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: surge-1
  annotations:
    imported-from: cluster.conf.current:14
spec:
  node: surge
  level: 1
  devices:
  - device: switchboard
    parameters:
      port: "8"
  powerOn: true
---
# From cluster.conf.current:19: <ip address="203.0.113.19">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-203.0.113.19
  annotations:
    imported-from: cluster.conf.current:19
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 203.0.113.19
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf.current:20: <script name="logins" file="/etc/init.d/gauge-disks">
# cluster.conf.current:20: file="/etc/init.d/gauge-disks": lsb:gauge-disks: start and stop time out after 90s
#   (rgmanager had no limit), and status must follow the LSB: 0 means running, 3 stopped, and anything else
#   failed
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: logins
  annotations:
    imported-from: cluster.conf.current:20
spec:
  agent: lsb:gauge-disks
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf.current:21: <fs name="levels" mountpoint="/var/lib/gauge" device="/dev/md/levels"
#   fstype="ext4">
# cluster.conf.current:21: <fs>: without force_unmount, rgmanager failed to stop it while processes used it;
#   Filesystem kills these processes, because the node would otherwise be fenced (parameter force_unmount)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: levels
  annotations:
    imported-from: cluster.conf.current:21
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/md/levels
    directory: /var/lib/gauge
    fstype: ext4
  operations:
  - operation: Start
    timeout: 15m
  - operation: Stop
    timeout: 1m
  migrationThreshold: 1
  failureTimeout: 1m
---
# From targets.conf:2: <target iqn.2019-06.org.example.tidegauge:ebb.spare>
# targets.conf:2: <target iqn.2019-06.org.example.tidegauge:ebb.spare>: initiators will see a new WWID for LUN
#   1. To keep the old one, set lun.N.scsi-id and lun.N.serial to what 'tgtadm --mode target --op show' prints
#   on the old host
# targets.conf:2: <target iqn.2019-06.org.example.tidegauge:ebb.spare>: its name contains ebb, so it is assigned
#   to that node; no directory name says which host the file is from
# targets.conf:1 says: No folder says which host exports this.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ebb.spare
  annotations:
    imported-from: targets.conf:2
spec:
  agent: iscsi:target
  parameters:
    implementation: tgt
    iqn: iqn.2019-06.org.example.tidegauge:ebb.spare
    lun.1.device: /dev/gauge/spare
---
# From cluster.conf.current:18: <service name="recorder" recovery="relocate">
# cluster.conf.current:18: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m:
#   after that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: recorder
  annotations:
    imported-from: cluster.conf.current:18
spec:
  members:
  - ip-203.0.113.19
  - logins
  - levels
---
# From targets.conf:2: <target iqn.2019-06.org.example.tidegauge:ebb.spare>
apiVersion: microkernel/v1
kind: Location
metadata:
  name: ebb.spare-only-where-it-is
  annotations:
    imported-from: targets.conf:2
spec:
  resource: ebb.spare
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: NotEqual
          value: ebb
