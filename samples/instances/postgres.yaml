# PostgreSQL with a replica and the agent pgsql, as Debian 12 lays it out. While both instances run, the primary
# acknowledges a change only once the replica has it too. This setup needs a manual repair after each switchover, which
# Patroni does not; see docs/operator-guide/postgresql.md.
#
# On both nodes, install postgresql and run `systemctl disable postgresql`. Then:
#
# 1. On the first node, set listen_addresses = '*' in postgresql.conf. Add this rule to pg_hba.conf, and put the
#    password into ~postgres/.pgpass on each node: host replication postgres 10.1.4.0/24 scram-sha-256
# 2. Stop PostgreSQL, and copy /etc/postgresql and /var/lib/postgresql to the other node.
# 3. Run `mkctl apply -f postgres.yaml`. The agent's own check adds include lines to postgresql.conf, even with
#    --dry-run. From then on, let only the cluster start the database.
#
# A replica that has been down catches up by itself. It can be promoted again when `mkctl status -o json` shows
# STREAMING|SYNC for its node's attribute postgres-data-status.
#
# A former primary does not restart, even after a switchover or a reboot, because it may contain changes that were never
# acknowledged. Run this ON THE FORMER PRIMARY to replace its data with a copy from the new one:
#
#     mkctl standby --wait
#     runuser -u postgres -- sh -ec 'rm -r ~postgres/15/main
#         pg_basebackup -h 10.1.4.160 -D ~postgres/15/main -X stream -c fast
#         rm ~postgres/cluster/PGSQL.lock'
#     mkctl cleanup postgres
#     mkctl unstandby
kind: Resource
metadata: { name: postgres }
spec:
  agent: ocf:heartbeat:pgsql
  parameters:
    pgctl: /usr/lib/postgresql/15/bin/pg_ctl
    psql: /usr/lib/postgresql/15/bin/psql
    pgdata: /var/lib/postgresql/15/main
    config: /etc/postgresql/15/main/postgresql.conf
    socketdir: /var/run/postgresql
    tmpdir: /var/lib/postgresql/cluster
    rep_mode: sync
    node_list: vapp1 vapp2
    master_ip: 10.1.4.160
  # The agent's own advice. A start replays the log and a stop writes a checkpoint: measure yours, a late stop is fenced.
  operations:
    - { operation: start, timeout: 2m }
    - { operation: stop, timeout: 2m }
    - { operation: promote, timeout: 2m }
    - { operation: demote, timeout: 2m }
    - { operation: notify, timeout: 90s }
    - { operation: monitor, interval: 3s, timeout: 30s, role: promoted }
    - { operation: monitor, interval: 4s, timeout: 30s, role: unpromoted }
  clone: { notify: true, promotable: { max: 1 } }
---
# Clients and the replica find the primary by this address.
kind: Resource
metadata: { name: postgres-ip }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.160, cidr_netmask: "24" }
---
kind: Colocation
metadata: { name: address-with-primary }
spec: { resource: postgres-ip, with: postgres, withRole: promoted, score: INFINITY }
---
kind: Order
metadata: { name: primary-then-address }
spec: { first: postgres, firstAction: promote, then: postgres-ip, thenAction: start, symmetrical: false }
---
# A primary that is demoted sends its last changes through the address.
kind: Order
metadata: { name: demotion-then-address }
spec: { first: postgres, firstAction: demote, then: postgres-ip, thenAction: stop, symmetrical: false }
