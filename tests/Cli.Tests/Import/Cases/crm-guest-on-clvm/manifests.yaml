# From cluster.crm:1: cluster.crm
# cluster.crm:1 says: Made up: a library's catalogue in a guest of Xen, on a clustered volume group. No line
#   declares a node.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: cluster.crm:1
spec:
  noQuorumPolicy: Stop
  fencingEnabled: true
  stickiness: 800
  startFailureIsFatal: true # Pacemaker's default
---
# From cluster.crm:25: params hostname="folio"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: folio
  annotations:
    imported-from: cluster.crm:25
---
# From cluster.crm:27: params hostname="quarto"
# No file declares this node; it is named here.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: quarto
  annotations:
    imported-from: cluster.crm:27
---
# From cluster.crm:25: primitive card-folio
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: card-folio
  annotations:
    imported-from: cluster.crm:25
spec:
  values:
    password: alpha-pw
---
# From cluster.crm:27: primitive card-quarto
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: card-quarto
  annotations:
    imported-from: cluster.crm:27
spec:
  values:
    password: alpha-pw
---
# From cluster.crm:29: primitive strip
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: strip
  annotations:
    imported-from: cluster.crm:29
spec:
  values:
    community: apc-pw
---
# From cluster.crm:25: primitive card-folio
# cluster.crm:25: primitive card-folio: external/drac5 is a STONITH plugin of Heartbeat; fence_drac5 replaces
#   it, with different parameter names
# cluster.crm:24 says: Each host's own card, and a strip that is asked for the names of its outlets.
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: card-folio
  annotations:
    imported-from: cluster.crm:25
spec:
  agent: fence_drac5 # was stonith:external/drac5
  parameters:
    ip: 172.27.250.21
    username: fence
  secretParameters:
    password:
      secret: card-folio
      key: password
---
# From cluster.crm:27: primitive card-quarto
# cluster.crm:27: primitive card-quarto: external/drac5 is a STONITH plugin of Heartbeat; fence_drac5 replaces
#   it, with different parameter names
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: card-quarto
  annotations:
    imported-from: cluster.crm:27
spec:
  agent: fence_drac5 # was stonith:external/drac5
  parameters:
    ip: 172.27.250.22
    username: fence
  secretParameters:
    password:
      secret: card-quarto
      key: password
---
# From cluster.crm:29: primitive strip
# cluster.crm:29: primitive strip: external/rackpdu is a STONITH plugin of Heartbeat; fence_apc_snmp replaces
#   it, with different parameter names
# cluster.crm:29: params hostlist="AUTO": Pacemaker asked the device which nodes it knows, but here it is in the
#   levels of all nodes: set each node's outlet name in hostMap, and delete the levels of nodes that it cannot
#   fence
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: strip
  annotations:
    imported-from: cluster.crm:29
spec:
  agent: fence_apc_snmp # was stonith:external/rackpdu
  parameters:
    ip: 172.27.250.5
  secretParameters:
    community:
      secret: strip
      key: community
---
# From cluster.crm:25: primitive card-folio
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: folio-1
  annotations:
    imported-from: cluster.crm:25
spec:
  node: folio
  level: 1
  devices:
  - device: card-folio
  powerOn: true
---
# From cluster.crm:29: primitive strip
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: folio-2
  annotations:
    imported-from: cluster.crm:29
spec:
  node: folio
  level: 2
  devices:
  - device: strip
  powerOn: true
---
# From cluster.crm:27: primitive card-quarto
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: quarto-1
  annotations:
    imported-from: cluster.crm:27
spec:
  node: quarto
  level: 1
  devices:
  - device: card-quarto
  powerOn: true
---
# From cluster.crm:29: primitive strip
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: quarto-2
  annotations:
    imported-from: cluster.crm:29
spec:
  node: quarto
  level: 2
  devices:
  - device: strip
  powerOn: true
---
# From cluster.crm:6: primitive opac
# cluster.crm:5 says: The guest and what it stands on.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: opac
  annotations:
    imported-from: cluster.crm:6
spec:
  agent: ocf:heartbeat:Xen
  parameters:
    xmfile: /srv/domains/opac.cfg
  operations:
  - operation: Monitor
    interval: 25s
  allowMigrate: true
---
# From cluster.crm:10: primitive opac-disks
# cluster.crm:10: Resource/opac-disks: ocf:heartbeat:LVM-activate activates it through lvmlockd; set
#   vg_access_mode if the group was not clustered. Each other clustered group needs such a Resource too
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: opac-disks
  annotations:
    imported-from: cluster.crm:10
spec:
  agent: ocf:heartbeat:LVM-activate # was ocf:heartbeat:LVM
  parameters:
    activation_mode: exclusive
    vg_access_mode: lvmlockd
    vgname: stacks
  operations:
  - operation: Monitor
    interval: 45s
---
# From cluster.crm:16: primitive lock-manager
# cluster.crm:16: primitive lock-manager: dlm:controld replaces it without corosync; set its parameter
#   cluster-name to the name in the file systems (`tunegfs2 -l DISK`)
# cluster.crm:17: it was known as all-lock-managers.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: lock-manager
  annotations:
    imported-from: cluster.crm:16
spec:
  agent: dlm:controld # was ocf:pacemaker:controld
  operations:
  - operation: Monitor
    interval: 40s
  clone:
    ordered: true
---
# From cluster.crm:15: primitive volume-locks
# cluster.crm:15: primitive volume-locks: dlm:lvmlockd shares volume groups today: convert each once, with
#   `vgchange --lock-type dlm VG`, while nothing uses it
# cluster.crm:18: it was known as all-volume-locks.
# cluster.crm:14 says: Locks on each host.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: volume-locks
  annotations:
    imported-from: cluster.crm:15
spec:
  agent: dlm:lvmlockd # was ocf:lvm2:clvmd
  clone:
    ordered: true
---
# From cluster.crm:31: primitive router-seen
# cluster.crm:31: primitive router-seen: ocf:pacemaker:pingd is kept, but Debian no longer ships it:
#   ocf:pacemaker:ping replaces it, with the same parameters (--resource-agent ocf:pacemaker:pingd=NEW)
# cluster.crm:32: it was known as all-router-seen.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: router-seen
  annotations:
    imported-from: cluster.crm:31
spec:
  agent: ocf:pacemaker:pingd
  parameters:
    host_list: 172.27.4.1
  operations:
  - operation: Monitor
    interval: 35s
  clone:
    interleave: false # Pacemaker's default
---
# From ifcfg-bond2:1: ifcfg-bond2
# ifcfg-bond2:2: STARTMODE=auto: the host's own network configuration brings it up at boot and may continue to;
#   the cluster adopts it
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
# ifcfg-bond2:1 says: As SUSE's installer writes it, with the keys that it leaves empty, and one that somebody
#   mistyped.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: bond2
  annotations:
    imported-from: ifcfg-bond2:1
spec:
  agent: bonding:bond
  parameters:
    device: bond2
    mode: active-backup
    on-stop: keep # heartbeats may go over it
    ports: em3,p2p1
  clone: {}
---
# From ifcfg-br2:1: ifcfg-br2
# ifcfg-br2:2: STARTMODE=auto: the host's own network configuration brings it up at boot and may continue to;
#   the cluster adopts it
# ifcfg-br2:14: IPADDR=172.27.4.21/22: the address belongs to one host, but no directory name says which: add
#   172.27.4.21/22 as parameter on.NODE.addresses for that node, and do the same for the other nodes
# The hosts' own network configuration brings it up at boot and may continue to: what is there is adopted.
# ifcfg-br2:1: Resource/br2: it was brought up at boot before Resource/opac, which an Order and a Colocation now
#   ensure; delete both if the guest does not use it
# ifcfg-br2:1 says: SUSE's keys, and two of Red Hat's that came along from another host.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: br2
  annotations:
    imported-from: ifcfg-br2:1
spec:
  agent: bonding:bridge
  parameters:
    device: br2
    forward-delay: 0s
    hello-time: 1s
    max-age: 12s
    on-stop: keep # heartbeats may go over it
    path-cost.bond2: "4"
    ports: bond2
    stp: "false"
  clone: {}
---
# From cluster.crm:12: colocation at-its-disks
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: at-its-disks
  annotations:
    imported-from: cluster.crm:12
spec:
  resource: opac
  with: opac-disks
  score: INFINITY
---
# From cluster.crm:21: colocation manager-at-locks
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: manager-at-locks
  annotations:
    imported-from: cluster.crm:21
spec:
  resource: lock-manager
  with: volume-locks
  score: INFINITY
---
# From cluster.crm:22: colocation disks-at-locks
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: disks-at-locks
  annotations:
    imported-from: cluster.crm:22
spec:
  resource: opac-disks
  with: volume-locks
  score: INFINITY
---
# From ifcfg-br2:1: ifcfg-br2
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: br2-with-bond2
  annotations:
    imported-from: ifcfg-br2:1
spec:
  resource: br2
  with: bond2
  score: INFINITY
---
# From ifcfg-br2:1: ifcfg-br2
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: opac-with-br2
  annotations:
    imported-from: ifcfg-br2:1
spec:
  resource: opac
  with: br2
  score: INFINITY
---
# From cluster.crm:11: order disks-first
apiVersion: microkernel/v1
kind: Order
metadata:
  name: disks-first
  annotations:
    imported-from: cluster.crm:11
spec:
  first: opac-disks
  then: opac
---
# From cluster.crm:19: order manager-first
apiVersion: microkernel/v1
kind: Order
metadata:
  name: manager-first
  annotations:
    imported-from: cluster.crm:19
spec:
  first: lock-manager
  then: volume-locks
---
# From cluster.crm:20: order locks-first
apiVersion: microkernel/v1
kind: Order
metadata:
  name: locks-first
  annotations:
    imported-from: cluster.crm:20
spec:
  first: volume-locks
  then: opac-disks
---
# From ifcfg-br2:1: ifcfg-br2
apiVersion: microkernel/v1
kind: Order
metadata:
  name: bond2-then-br2
  annotations:
    imported-from: ifcfg-br2:1
spec:
  first: bond2
  then: br2
---
# From ifcfg-br2:1: ifcfg-br2
apiVersion: microkernel/v1
kind: Order
metadata:
  name: br2-then-opac
  annotations:
    imported-from: ifcfg-br2:1
spec:
  first: br2
  then: opac
