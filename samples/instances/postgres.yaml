# PostgreSQL with a replica, as Debian 12 lays it out: what the primary has acknowledged is on both nodes while both run it.
# docs/operator-guide/instances.md says how the two databases are made.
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
