# Redis with replicas. Prepare each host with redis.sh.
kind: Resource
metadata: { name: redis }
spec:
  agent: ocf:heartbeat:redis
  parameters: { wait_last_known_master: "true" }
  clone: { notify: true, ordered: true, promotable: {} }
---
kind: Resource
metadata: { name: redis-ip }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.161, cidr_netmask: "24" }
  # A primary that was restarted keeps a score of 1000, and would otherwise take the role back after a move.
  stickiness: 2000
---
kind: Colocation
metadata: { name: redis-ip-with-redis }
spec: { resource: redis-ip, with: redis, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: redis-before-redis-ip }
spec: { first: redis, firstAction: Promote, then: redis-ip, thenAction: Start }
