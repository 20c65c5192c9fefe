# Storage of two hosts without DRBD: each exports its disk by iSCSI, both are logged in at both, and the active one mirrors
# over them with md. On top are a file system, an NFS export and the address that clients mount it at.
#
# md cannot tell a side that was away from one that is current when it finds that one alone. The array's monitor adds such a
# side again as soon as it is back; a host must not become active before the mirror is whole (cat /proc/mdstat). The md driver
# keeps account of this: use `mkctl create storage` (docs/operator-guide/storage-appliance.md) unless the array has to stay with mdadm.
#
# Each host needs /etc/mdadm/cluster.conf with the ARRAY line of /dev/md0 and `DEVICE /dev/disk/by-path/*-lun-1`, `AUTO -all`
# in /etc/mdadm/mdadm.conf, and a running NFS server.
kind: Resource
metadata: { name: disk-n1 }
spec:
  agent: iscsi:target
  parameters: { iqn: "iqn.2026-01.org.example:n1", lun.1.device: /dev/disk/by-id/virtio-DATA }
---
kind: Resource
metadata: { name: disk-n2 }
spec:
  agent: iscsi:target
  parameters: { iqn: "iqn.2026-01.org.example:n2", lun.1.device: /dev/disk/by-id/virtio-DATA }
---
kind: Location
metadata: { name: disk-n1-is-there }
spec: { resource: disk-n1, node: n1, score: INFINITY, discovery: Exclusive }
---
kind: Location
metadata: { name: disk-n2-is-there }
spec: { resource: disk-n2, node: n2, score: INFINITY, discovery: Exclusive }
---
# A side that is away is not a failure of the hosts that are logged in there: md continues with the other.
kind: Resource
metadata: { name: side-n1 }
spec:
  agent: iscsi:session
  clone: {}
  failureTimeout: 30s
  operations: [{ operation: Monitor, onFail: Ignore }]
  parameters:
    target: iqn.2026-01.org.example:n1
    portals: 10.20.1.1:3260
    replacement-timeout: 5s
    noop-interval: 2s
    noop-timeout: 2s
---
kind: Resource
metadata: { name: side-n2 }
spec:
  agent: iscsi:session
  clone: {}
  failureTimeout: 30s
  operations: [{ operation: Monitor, onFail: Ignore }]
  parameters:
    target: iqn.2026-01.org.example:n2
    portals: 10.20.1.2:3260
    replacement-timeout: 5s
    noop-interval: 2s
    noop-timeout: 2s
---
kind: Order
metadata: { name: disk-then-side-n1 }
spec: { first: disk-n1, then: side-n1, kind: Optional }
---
kind: Order
metadata: { name: disk-then-side-n2 }
spec: { first: disk-n2, then: side-n2, kind: Optional }
