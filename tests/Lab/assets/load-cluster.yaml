# Three nodes alike on two rings, fenced by the lab's BMC and switched on again, and a web service: an address and its server.
kind: Ring
metadata: { name: hb0 }
spec:
  addresses:
    - { node: n1, address: 10.20.1.1 }
    - { node: n2, address: 10.20.1.2 }
    - { node: n3, address: 10.20.1.3 }
---
kind: Ring
metadata: { name: hb1 }
spec:
  addresses:
    - { node: n1, address: 10.20.2.1 }
    - { node: n2, address: 10.20.2.2 }
    - { node: n3, address: 10.20.2.3 }
---
kind: FenceDevice
metadata: { name: bmc }
spec: { agent: fence_lab, timeout: 15s }
---
kind: FencingLevel
metadata: { name: n1-1 }
spec: { node: n1, level: 1, devices: [{ device: bmc }], powerOn: true }
---
kind: FencingLevel
metadata: { name: n2-1 }
spec: { node: n2, level: 1, devices: [{ device: bmc }], powerOn: true }
---
kind: FencingLevel
metadata: { name: n3-1 }
spec: { node: n3, level: 1, devices: [{ device: bmc }], powerOn: true }
---
kind: Resource
metadata: { name: address }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.150, cidr_netmask: "24", nic: service }
---
kind: Resource
metadata: { name: web }
spec: { agent: "lsb:httpd" }
---
kind: Group
metadata: { name: service }
spec: { members: [address, web], priority: 10 }
