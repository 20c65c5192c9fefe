# MariaDB with Galera on three hosts. Prepare each host with galera.sh.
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
