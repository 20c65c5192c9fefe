# PostgreSQL with Patroni, which keeps its state in the cluster's store. Prepare each host with patroni.sh, and store the
# same password with `mkctl create secret patroni password`.
kind: Resource
metadata: { name: patroni-store }
spec:
  agent: etcd:gateway
  parameters: { user: patroni, prefix: /service/main/, leader-key: /service/main/leader }
  secretParameters:
    password: { secret: patroni, key: password }
  clone: { promotable: {} }
---
kind: Resource
metadata: { name: patroni }
spec: { agent: "systemd:patroni", clone: {} }
---
kind: Colocation
metadata: { name: patroni-with-patroni-store }
spec: { resource: patroni, with: patroni-store, score: INFINITY }
---
kind: Order
metadata: { name: patroni-store-before-patroni }
spec: { first: patroni-store, then: patroni }
---
kind: Resource
metadata: { name: patroni-ip }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.164, cidr_netmask: "24" }
---
kind: Colocation
metadata: { name: patroni-ip-with-patroni-store }
spec: { resource: patroni-ip, with: patroni-store, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: patroni-store-before-patroni-ip }
spec: { first: patroni-store, firstAction: Promote, then: patroni-ip, thenAction: Start }
