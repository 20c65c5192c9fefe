# MariaDB with semi-synchronous replicas. Prepare each host with mariadb.sh, and store the same password with
# `mkctl create secret mariadb password`.
kind: Resource
metadata: { name: mariadb }
spec:
  agent: ocf:heartbeat:mariadb
  parameters:
    node_list: n1 n2 n3
    replication_user: replication
    test_user: replication
  secretParameters:
    replication_passwd: { secret: mariadb, key: password }
    test_passwd: { secret: mariadb, key: password }
  clone: { notify: true, promotable: {} }
---
kind: Resource
metadata: { name: mariadb-ip }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.163, cidr_netmask: "24" }
---
kind: Colocation
metadata: { name: mariadb-ip-with-mariadb }
spec: { resource: mariadb-ip, with: mariadb, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: mariadb-before-mariadb-ip }
spec: { first: mariadb, firstAction: Promote, then: mariadb-ip, thenAction: Start }
