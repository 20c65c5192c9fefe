# From cluster.crm:1: cluster.crm
# cluster.crm:39: property cluster-recheck-interval="5min": the cluster plans again when a time that a rule or a
#   timeout names is reached
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: cluster.crm:1
spec:
  noQuorumPolicy: Freeze
  fencingEnabled: true
  stickiness: 100
  operationTimeout: 45s
  symmetric: true
  placementStrategy: None # Pacemaker's default: utilization is not looked at
  startFailureIsFatal: true # Pacemaker's default
---
# From cluster.crm:2: node red
# cluster.crm:1 says: Made up: the words of the crm shell.
apiVersion: microkernel/v1
kind: Node
metadata:
  name: red
  annotations:
    imported-from: cluster.crm:2
spec:
  attributes:
    rack: a
  utilization:
    cpu: 8
---
# From cluster.crm:3: node green
apiVersion: microkernel/v1
kind: Node
metadata:
  name: green
  annotations:
    imported-from: cluster.crm:3
spec:
  attributes:
    rack: b
  utilization:
    cpu: 8
---
# From cluster.crm:4: node blue
apiVersion: microkernel/v1
kind: Node
metadata:
  name: blue
  annotations:
    imported-from: cluster.crm:4
spec:
  attributes:
    rack: b
  utilization:
    cpu: 8
---
# From cluster.crm:14: primitive db
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: db
  annotations:
    imported-from: cluster.crm:14
spec:
  values:
    passwd: s3cr3t
---
# From cluster.crm:35: primitive fence-red
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: fence-red
  annotations:
    imported-from: cluster.crm:35
spec:
  values:
    password: s3cr3t
---
# From cluster.crm:36: primitive fence-others
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: fence-others
  annotations:
    imported-from: cluster.crm:36
spec:
  values:
    community: s3cr3t
---
# From cluster.crm:35: primitive fence-red
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: fence-red
  annotations:
    imported-from: cluster.crm:35
spec:
  agent: fence_ipmilan
  parameters:
    ip: 10.9.0.1
    username: admin
  secretParameters:
    password:
      secret: fence-red
      key: password
  timeout: 1m
  delay: 5s
---
# From cluster.crm:36: primitive fence-others
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: fence-others
  annotations:
    imported-from: cluster.crm:36
spec:
  agent: fence_apc_snmp
  parameters:
    ip: 10.9.0.9
  secretParameters:
    community:
      secret: fence-others
      key: community
  hostMap:
    blue: "2"
    green: "1"
  timeout: 1m
---
# From cluster.crm:37: fencing_topology fence-red
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: red-1
  annotations:
    imported-from: cluster.crm:37
spec:
  node: red
  level: 1
  devices:
  - device: fence-red
  powerOn: true
---
# From cluster.crm:37: fencing_topology fence-others
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: green-1
  annotations:
    imported-from: cluster.crm:37
spec:
  node: green
  level: 1
  devices:
  - device: fence-others
  powerOn: true
---
# From cluster.crm:37: fencing_topology fence-others
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: blue-1
  annotations:
    imported-from: cluster.crm:37
spec:
  node: blue
  level: 1
  devices:
  - device: fence-others
  powerOn: true
---
# From cluster.crm:14: primitive db
# cluster.crm:18: it was known as ms-db.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: db
  annotations:
    imported-from: cluster.crm:14
spec:
  agent: ocf:heartbeat:pgsql
  parameters:
    rep_mode: none
  secretParameters:
    passwd:
      secret: db
      key: passwd
  operations:
  - operation: Stop
    timeout: 2m
    onFail: Fence
  - operation: Monitor
    interval: 10s
    role: Promoted
  - operation: Monitor
    interval: 11s
    role: Unpromoted
  clone:
    interleave: false # Pacemaker's default
    notify: true
    promotable:
      max: 1
---
# From cluster.crm:19: primitive cache
# cluster.crm:20: it was known as caches.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: cache
  annotations:
    imported-from: cluster.crm:19
spec:
  agent: systemd:memcached
  clone:
    max: 2
---
# From cluster.crm:21: primitive logs
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: logs
  annotations:
    imported-from: cluster.crm:21
spec:
  agent: lsb:rsyslog
  priority: 5
---
# From cluster.crm:22: primitive mailer
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: mailer
  annotations:
    imported-from: cluster.crm:22
spec:
  agent: lsb:postfix
---
# From cluster.crm:23: primitive queue
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: queue
  annotations:
    imported-from: cluster.crm:23
spec:
  agent: ocf:heartbeat:Dummy
---
# From cluster.crm:13: primitive ip
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip
  annotations:
    imported-from: cluster.crm:13
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    cidr_netmask: "24"
    ip: 10.1.1.10
  operations:
  - operation: Start
    timeout: 30s
    onFail: Restart
---
# From cluster.crm:9: primitive shop
# cluster.crm:8 says: The shop's front.
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: shop
  annotations:
    imported-from: cluster.crm:9
spec:
  agent: ocf:heartbeat:apache
  parameters:
    configfile: /etc/apache2/apache2.conf
    port: "8080"
  operations:
  - operation: Monitor
    interval: 30s
    timeout: 20s
  migrationThreshold: 3
  failureTimeout: 5m
  utilization:
    cpu: 2
---
# From cluster.crm:24: group front
apiVersion: microkernel/v1
kind: Group
metadata:
  name: front
  annotations:
    imported-from: cluster.crm:24
spec:
  members:
  - ip
  - shop
  stickiness: 200
---
# From cluster.crm:25: location shop-likes-rack-b
apiVersion: microkernel/v1
kind: Location
metadata:
  name: shop-likes-rack-b
  annotations:
    imported-from: cluster.crm:25
spec:
  resource: front
  rules:
  - score: 50
    when:
      terms:
      - attribute:
          attribute: rack
          comparison: Equal
          value: b
      - attribute:
          attribute: rack
          comparison: Defined
---
# From cluster.crm:26: location mailer-not-red
apiVersion: microkernel/v1
kind: Location
metadata:
  name: mailer-not-red
  annotations:
    imported-from: cluster.crm:26
spec:
  resource: mailer
  node: red
  score: -INFINITY
---
# From cluster.crm:27: location queue-by-night
apiVersion: microkernel/v1
kind: Location
metadata:
  name: queue-by-night
  annotations:
    imported-from: cluster.crm:27
spec:
  resource: queue
  rules:
  - score: -INFINITY
    when:
      terms:
      - attribute:
          attribute: "#uname"
          comparison: Equal
          value: blue
      - date:
          parts:
            hours: 0-5
---
# From cluster.crm:28: location logs-anywhere
apiVersion: microkernel/v1
kind: Location
metadata:
  name: logs-anywhere-logs
  annotations:
    imported-from: cluster.crm:28
spec:
  resource: logs
  node: green
  score: 10
---
# From cluster.crm:28: location logs-anywhere
apiVersion: microkernel/v1
kind: Location
metadata:
  name: logs-anywhere-queue
  annotations:
    imported-from: cluster.crm:28
spec:
  resource: queue
  node: green
  score: 10
---
# From cluster.crm:29: colocation front-with-db
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: front-with-db
  annotations:
    imported-from: cluster.crm:29
spec:
  resource: front
  with: db
  score: INFINITY
  withRole: Promoted
---
# From cluster.crm:30: colocation apart
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: apart
  annotations:
    imported-from: cluster.crm:30
spec:
  resource: mailer
  with: queue
  score: -INFINITY
---
# From cluster.crm:31: colocation several
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: several
  annotations:
    imported-from: cluster.crm:31
spec:
  score: 100
  sets:
  - resources:
    - logs
  - resources:
    - mailer
    - queue
    sequential: false
---
# From cluster.crm:32: order db-then-front
apiVersion: microkernel/v1
kind: Order
metadata:
  name: db-then-front
  annotations:
    imported-from: cluster.crm:32
spec:
  first: db
  then: front
  firstAction: Promote
  thenAction: Start
---
# From cluster.crm:33: order one-by-one
apiVersion: microkernel/v1
kind: Order
metadata:
  name: one-by-one
  annotations:
    imported-from: cluster.crm:33
spec:
  first: mailer
  then: queue
  kind: Serialize
---
# From cluster.crm:34: order in-sets
apiVersion: microkernel/v1
kind: Order
metadata:
  name: in-sets
  annotations:
    imported-from: cluster.crm:34
spec:
  symmetrical: false
  sets:
  - resources:
    - cache
  - resources:
    - logs
    - mailer
    sequential: false
