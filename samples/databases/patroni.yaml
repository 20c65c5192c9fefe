# PostgreSQL with Debian's unit for Patroni and your own /etc/patroni/config.yml. Patroni keeps its state in the
# cluster's store. `mkctl create postgres` needs less work; see docs/operator-guide/postgresql.md.
#
# Replace the addresses in 10.1.4.0/24 with your own, here and in patroni.sh. Run that script on each host as its first
# lines describe, and store the same password with `mkctl create secret patroni password`. Then pass this file to
# `mkctl apply -f`. Each member must have the name of its node. `mkctl move patroni-store n2` switches over, and a drain
# hands over by stopping Patroni.
#
# The agent etcd:gateway serves etcd's JSON API on 127.0.0.1. Give each Patroni cluster a gateway of its own, with
# another port and prefix. A cluster on an external etcd has no gateway; point Patroni at that etcd instead.
#
#   user, password  The clients' credentials. A changed Secret applies at the next monitor, and the old password works
#                   for 15 more seconds, so change and reload the clients at once.
#   prefix          The only keys that they can reach. It begins and ends with /, and lies outside of /microkernel/ and
#                   /drivers/. The keys are part of the cluster's backups, and remain when you delete the gateway.
#   port            The TCP port, 2379 by default.
#   leader-key      Optional. A promotable gateway is promoted on the node whose name is the value of this key.
#
# It serves only what Patroni needs: /v3/kv/{range,put,deleterange,txn}, /v3/lease/{grant,revoke,keepalive}, /v3/watch,
# /v3/auth/authenticate, /v3/cluster/member/list and /version. A prefix can have 256 keys, a request 128 KiB, the reads
# of a transaction 4 MiB, and a lease a time to live of one hour.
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
