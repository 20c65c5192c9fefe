# PostgreSQL on three hosts, with the agent of Debian's resource-agents-paf. A commit waits for one of the two replicas,
# so writes stop while both are away.
#
# That package installs Pacemaker too, so run `systemctl disable --now pacemaker corosync`. Replace the addresses in
# 10.1.4.0/24 with your own, here and in paf.sh. Run that script on each host as its first lines describe, and then pass
# this file to `mkctl apply -f`.
#
# `mkctl move paf n2` switches over, and the agent refuses a replica that lacks the end of the log. A crashed PostgreSQL
# is recovered on its host.
#
# PAF cannot reuse a primary that was replaced while its host was off. When that host returns, the status asks for a new
# copy of the data. Run this on that host, with its own address and then that of the database:
#
#     PASSWORD=... sh paf.sh 10.1.4.1 10.1.4.160
#     mkctl cleanup paf
kind: Resource
metadata: { name: paf }
spec:
  agent: ocf:heartbeat:pgsqlms
  parameters:
    bindir: /usr/lib/postgresql/17/bin
    datadir: /var/lib/postgresql/17/main
    pgdata: /etc/postgresql/17/main
  operations:
    # It may have to replay the log of a crashed database.
    - { operation: Notify, timeout: 2m }
  clone: { notify: true, promotable: {} }
---
kind: Resource
metadata: { name: paf-ip }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.160, cidr_netmask: "24" }
---
kind: Colocation
metadata: { name: paf-ip-with-paf }
spec: { resource: paf-ip, with: paf, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: paf-before-paf-ip }
spec: { first: paf, firstAction: Promote, then: paf-ip, thenAction: Start, symmetrical: false }
---
# The replicas get the end of the log through the address, so it outlasts the demotion.
kind: Order
metadata: { name: paf-demote-before-paf-ip }
spec: { first: paf, firstAction: Demote, then: paf-ip, thenAction: Stop, symmetrical: false }
