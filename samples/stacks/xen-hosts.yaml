# Two hosts of Xen on a SAN. Guests have volumes of LVM on a disk that both hosts reach by two paths, and a bridge over a bond of two
# links. A guest migrates live when its host becomes standby or loses its last link to the clients, and starts on the other host when
# its own is lost.
#
# Each host needs iscsid and multipathd, and /etc/xen/guest with disk = [ "phy:/dev/guests/guest,xvda,w" ] and vif = [ "bridge=br0" ].
#
# Make the group with `vgcreate --setautoactivation n guests DISK`: else LVM activates its volumes on the first path that it sees,
# past multipath, and they are lost with that path.
#
# The volume group is active on both hosts, as a guest that moves is for a moment on both, and nothing guards its metadata: make and
# resize volumes on one host at a time, then run `lvchange --refresh` on the other.
kind: Resource
metadata: { name: bond0 }
spec: { agent: "bonding:bond", parameters: { ports: "lan0,lan1" } }
---
kind: Resource
metadata: { name: br0 }
spec: { agent: "bonding:bridge", parameters: { ports: bond0 } }
---
kind: Group
metadata: { name: network }
spec: { members: [bond0, br0], clone: { interleave: true } }
---
kind: Resource
metadata: { name: san }
spec:
  agent: iscsi:session
  parameters:
    target: iqn.2026-01.org.example:san
    portals: "10.40.1.9:3260,10.40.2.9:3260"
    replacement-timeout: 5s
    noop-interval: 2s
    noop-timeout: 5s
---
kind: Resource
metadata: { name: disk }
spec: { agent: "multipath:map", parameters: { wwid: "360000000000000000e00000000010001", alias: san } }
---
kind: Resource
metadata: { name: volumes }
spec:
  agent: ocf:heartbeat:LVM
  operations: [{ operation: Monitor, interval: 60s }]
  parameters: { volgrpname: guests }
---
kind: Group
metadata: { name: storage }
spec: { members: [san, disk, volumes], clone: { interleave: true } }
---
kind: Resource
metadata: { name: guest }
spec:
  agent: xen:domain
  allowMigrate: true
  parameters: { config: /etc/xen/guest }
---
kind: Colocation
metadata: { name: guest-with-network }
spec: { resource: guest, with: network, score: INFINITY }
---
kind: Order
metadata: { name: network-then-guest }
spec: { first: network, then: guest }
---
kind: Colocation
metadata: { name: guest-with-storage }
spec: { resource: guest, with: storage, score: INFINITY }
---
kind: Order
metadata: { name: storage-then-guest }
spec: { first: storage, then: guest }
---
kind: Location
metadata: { name: guest-needs-a-link }
spec:
  resource: guest
  rules:
    - score: -INFINITY
      when: { terms: [{ attribute: { attribute: links-bond0, comparison: Less, value: "1" } }] }
