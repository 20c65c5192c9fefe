# MariaDB with Galera on three hosts. MariaDB runs on the promoted instances, and all three accept writes.
#
# Replace the host names n1 to n3 and the addresses in 10.1.4.0/24 with your own, here and in galera.sh. Run that script
# on each host as its first lines describe, and then pass this file to `mkctl apply -f`.
# Galera's ports 4444, 4567 and 4568 have no password, so keep them behind a firewall.
#
# `mkctl move galera-ip n2` sends the clients to another host. After all instances have stopped, the agent starts from
# the host with the latest data. If they stopped by a crash, it waits until all three hosts are back.
kind: Resource
metadata: { name: galera }
spec:
  agent: ocf:heartbeat:galera
  parameters:
    wsrep_cluster_address: gcomm://n1,n2,n3
  operations:
    # A host that joins may have to copy the whole database.
    - { operation: Promote, timeout: 10m }
  clone: { ordered: true, promotable: { max: 3 } }
---
kind: Resource
metadata: { name: galera-ip }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.162, cidr_netmask: "24" }
---
kind: Colocation
metadata: { name: galera-ip-with-galera }
spec: { resource: galera-ip, with: galera, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: galera-before-galera-ip }
spec: { first: galera, firstAction: Promote, then: galera-ip, thenAction: Start, requireAll: false }
