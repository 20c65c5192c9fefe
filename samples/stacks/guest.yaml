# A guest of Xen that migrates live: its disk is that of dual-primary.yaml, and its network is a bridge on each host. /etc/xen/guest
# describes it on each host, with disk = [ "phy:/dev/drbd0,xvda,w" ] and vif = [ "bridge=br0" ].
kind: Resource
metadata: { name: br0 }
spec:
  agent: bonding:bridge
  clone: {}
  parameters: { ports: service, on.n1.addresses: 10.1.4.1/24, on.n2.addresses: 10.1.4.2/24 }
---
kind: Resource
metadata: { name: guest }
spec:
  agent: xen:domain
  allowMigrate: true
  parameters: { config: /etc/xen/guest }
---
kind: Colocation
metadata: { name: guest-with-bridge }
spec: { resource: guest, with: br0, score: INFINITY }
---
kind: Order
metadata: { name: bridge-then-guest }
spec: { first: br0, then: guest }
---
kind: Colocation
metadata: { name: guest-with-disk }
spec: { resource: guest, with: r0, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: disk-then-guest }
spec: { first: r0, then: guest, firstAction: Promote, thenAction: Start }
