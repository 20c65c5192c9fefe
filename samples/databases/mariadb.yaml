# MariaDB with semi-synchronous replicas on three hosts. A commit waits for one of the two replicas.
#
# Replace the host names n1 to n3 and the addresses in 10.1.4.0/24 with your own, here and in mariadb.sh. Run that
# script on each host as its first lines describe, and store the same password with
# `mkctl create secret mariadb password`. Then pass this file to `mkctl apply -f`.
#
# The agent elects the replica with the latest data, but only once the primary is gone, so `mkctl move` cannot choose
# one. To switch over, run `mkctl standby --force --wait` on the primary's host, and `mkctl unstandby` when another host
# has been promoted. After all instances have stopped, the agent waits for all three hosts.
#
# A crashed primary rejoins by itself, thanks to two of the script's settings. With init_rpl_role, it drops the
# transactions that it had not finished. With log_slave_updates, the new primary can send it what is missing; without
# that, a host that is behind at a failover fails with error 1236 and needs a new copy of the data.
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
