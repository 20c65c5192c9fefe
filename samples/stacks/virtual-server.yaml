# A director of IPVS that fails over. It spreads the requests to 10.1.4.150 over two web servers, by direct routing.
#
# The web servers are not nodes of the cluster. Each needs the service's address too, but must not announce it. Run
# these commands on each of them, and add them to its network configuration:
#   sysctl net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2
#   ip address add 10.1.4.150/32 dev lo
# On each node, install ldirectord, and leave it to the cluster to start it:
#   apt install --no-install-recommends ldirectord && systemctl disable --now ldirectord
# Put your addresses into this file, or use your own ldirectord.cf as the text of the File. Then apply it:
#   mkctl apply -f virtual-server.yaml
#
# To add or remove a web server, change the File, which ldirectord reloads. The cluster does not notice a failed web
# server: 'ipvsadm -Ln' on the director lists those in use. Open connections break when the director fails over,
# because the table of connections is not copied between the nodes.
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
