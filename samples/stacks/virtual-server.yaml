# A director of IPVS that fails over. It spreads the requests to 10.1.4.150 over two web servers, by direct routing.
# docs/operator-guide/virtual-servers.md says how to prepare the hosts.
kind: File
metadata: { name: ldirectord }
spec:
  path: /etc/ha.d/shop.cf
  text: |
    checkinterval=2
    checktimeout=5
    autoreload=yes
    quiescent=no
    virtual=10.1.4.150:80
        real=10.1.4.11:80 gate
        real=10.1.4.12:80 gate
        protocol=tcp
        scheduler=rr
        service=http
        checktype=negotiate
        request="index.html"
---
kind: Resource
metadata: { name: balancer }
spec:
  agent: ocf:heartbeat:ldirectord
  parameters: { configfile: /etc/ha.d/shop.cf }
  operations:
    - { operation: monitor, interval: 30s }
---
kind: Resource
metadata: { name: shop-ip }
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters: { ip: 10.1.4.150, cidr_netmask: "24" }
---
kind: Group
metadata: { name: director }
spec: { members: [balancer, shop-ip] }
