# Each node measures whether it reaches the client's network; what serves it runs only where it does.
# If the service already runs, apply the Resource alone first: until the nodes have reported, the Location leaves it no node.
kind: Resource
metadata:
  name: reach
spec:
  agent: ocf:pacemaker:ping
  parameters: { host_list: 10.1.4.100, multiplier: "1000", attempts: "1", timeout: "1", dampen: "1", name: pingd }
  operations:
    - { operation: monitor, interval: 1s }
  clone: {}
---
kind: Location
metadata:
  name: where-clients-are-reached
spec:
  resource: VirtualHTTP
  rules:
    - score: -INFINITY
      when:
        combination: any
        terms:
          - attribute: { attribute: pingd, comparison: notDefined }
          - attribute: { attribute: pingd, comparison: lessOrEqual, value: "0", type: integer }
