# Redis with replicas on three hosts. Redis replicates asynchronously, so a failover can lose the last writes.
#
# Run redis.sh on each host as its first lines describe. Replace the address below with your own, and pass this file to
# `mkctl apply -f`. `mkctl move redis n2` switches over.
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
