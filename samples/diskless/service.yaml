# The demonstration's service: an address and a web server.
kind: Resource
metadata: { name: address }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.150, cidr_netmask: "24" }
---
kind: Resource
metadata: { name: http }
spec: { agent: "lsb:httpd" }
---
kind: Group
metadata: { name: VirtualHTTP }
spec: { members: [address, http] }
