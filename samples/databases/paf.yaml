# PostgreSQL with the agent of Debian's resource-agents-paf. Prepare each host with paf.sh.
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
