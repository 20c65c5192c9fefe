# What these commands declare:
#   mkctl create pool fast n1=/dev/sdb n2=/dev/sdb
#   mkctl create volume data fast:20G --directory /srv/data
kind: Resource
metadata: { name: fast }
spec:
  agent: drbd:pool
  clone: { max: 2 }
  failureTimeout: 1m
  operations: [{ operation: Monitor, interval: 1m }]
  parameters: { on.n1.disk: /dev/sdb, on.n1.address: 10.20.1.1, on.n2.disk: /dev/sdb, on.n2.address: 10.20.1.2 }
---
kind: Location
metadata: { name: fast-on-n1 }
spec: { resource: fast, node: n1, score: 1, discovery: Exclusive }
---
kind: Location
metadata: { name: fast-on-n2 }
spec: { resource: fast, node: n2, score: 1, discovery: Exclusive }
---
kind: Resource
metadata: { name: data }
spec:
  agent: drbd:volume
  clone: { max: 2, notify: true, promotable: {} }
  failureTimeout: 1m
  parameters: { pool: fast, size: 20G, file-system: ext4 }
---
kind: Colocation
metadata: { name: data-with-fast }
spec: { resource: data, with: fast, score: INFINITY }
---
kind: Order
metadata: { name: data-after-fast }
spec: { first: fast, then: data }
---
kind: Resource
metadata: { name: data-files }
spec:
  agent: ocf:heartbeat:Filesystem
  failureTimeout: 1m
  parameters: { device: /dev/microkernel/data, directory: /srv/data, fstype: ext4 }
---
kind: Colocation
metadata: { name: data-files-with-data }
spec: { resource: data-files, with: data, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: data-files-after-data }
spec: { first: data, then: data-files, firstAction: Promote, thenAction: Start }
