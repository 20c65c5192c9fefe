# What these commands declare:
#   mkctl create pool fast n1=/dev/sdb n2=/dev/sdb
#   mkctl create vm web --memory 2G --disk fast:20G --image /root/debian.qcow2 --bridge br0
kind: Resource
metadata: { name: fast }
spec:
  agent: drbd:pool
  clone: { max: 2 }
  failureTimeout: 1m
  operations: [{ operation: Monitor, interval: 1m }]
  parameters: { on.n1.disk: /dev/sdb, on.n1.address: 10.20.1.1, on.n2.disk: /dev/sdb, on.n2.address: 10.20.1.2 }
---
# A volume for a file system has "promotable: {}" in its clone, and no promoted-by.
kind: Resource
metadata: { name: web-disk0 }
spec:
  agent: drbd:volume
  clone: { max: 2, notify: true }
  failureTimeout: 1m
  parameters: { pool: fast, size: 20G, promoted-by: guest, image: /root/debian.qcow2, source: n1 }
---
# All guests share this one.
kind: Resource
metadata: { name: libvirt }
spec: { agent: "libvirt:host", clone: {}, failureTimeout: 1m }
---
kind: Resource
metadata: { name: web }
spec:
  agent: libvirt:domain
  allowMigrate: true
  failureTimeout: 1m
  parameters: { memory: 2G, volumes: web-disk0, bridges: br0 }
---
kind: Location
metadata: { name: web-needs-good-copy-of-web-disk0 }
spec:
  resource: web
  rules:
    - score: -INFINITY
      when: { terms: [{ attribute: { attribute: "promotion:web-disk0", comparison: NotDefined } }] }
---
kind: Location
metadata: { name: fast-on-n1 }
spec: { resource: fast, node: n1, score: 1, discovery: Exclusive }
---
kind: Location
metadata: { name: fast-on-n2 }
spec: { resource: fast, node: n2, score: 1, discovery: Exclusive }
---
kind: Location
metadata: { name: libvirt-on-n1 }
spec: { resource: libvirt, node: n1, score: 1, discovery: Exclusive }
---
kind: Location
metadata: { name: libvirt-on-n2 }
spec: { resource: libvirt, node: n2, score: 1, discovery: Exclusive }
---
kind: Colocation
metadata: { name: web-disk0-with-fast }
spec: { resource: web-disk0, with: fast, score: INFINITY }
---
kind: Order
metadata: { name: web-disk0-after-fast }
spec: { first: fast, then: web-disk0 }
---
kind: Colocation
metadata: { name: web-with-web-disk0 }
spec: { resource: web, with: web-disk0, score: INFINITY }
---
kind: Order
metadata: { name: web-after-web-disk0 }
spec: { first: web-disk0, then: web }
---
kind: Colocation
metadata: { name: web-with-libvirt }
spec: { resource: web, with: libvirt, score: INFINITY }
---
kind: Order
metadata: { name: web-after-libvirt }
spec: { first: libvirt, then: web }
