# The replicated disk as a SAN: exported over iSCSI at an address that moves with it. Initiators that are logged in there
# wait while it moves, and continue. The address starts last, so that they never reach a target that is not ready.
kind: Resource
metadata: { name: san-address }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.150, cidr_netmask: "24" }
---
kind: Resource
metadata: { name: san-target }
spec:
  agent: iscsi:target
  parameters: { iqn: "iqn.2026-01.org.example:san", lun.1.device: /dev/drbd0 }
---
kind: Group
metadata: { name: san }
spec: { members: [san-target, san-address] }
---
kind: Colocation
metadata: { name: san-with-disk }
spec: { resource: san, with: r0, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: disk-then-san }
spec: { first: r0, then: san, firstAction: Promote, thenAction: Start }
