# From cluster.conf:3: <cluster name="everything" alias="all" config_version="42">
# cluster.conf:3: name="everything": the name is a setting of each node's daemon (cluster: everything), here a
#   note only
# cluster.conf:7: token="54000": heartbeatTimeout 54s: silence on every ring, not loss of a token; move it into
#   gracePeriod, and a host that is off fails over sooner
# cluster.conf:11: post_join_delay="-1": fenced waited for ever; postJoinDelay is 1h at most
# cluster.conf:11: clean_start="1": fenced assumed that nodes missing at startup were off, which risks data;
#   here they are fenced, or an operator confirms that they are off
# cluster.conf:2 says: Made up: one of each thing that the importer knows, and some that it cannot know.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: everything
    imported-from: cluster.conf:3
spec:
  heartbeatTimeout: 54s # was totem token=54000
  postJoinDelay: 1h
  gracePeriod: 4s800ms # cman tolerated 58s800ms: token and consensus
---
# From cluster.conf:15: <clusternode name="alpha" nodeid="1" votes="2" weight="10">
# cluster.conf:15: votes="2": each node has one vote here
# cluster.conf:25: <method>: the method has no device
# cluster.conf:27: <device>: there is no fencedevice named "scsi"
apiVersion: microkernel/v1
kind: Node
metadata:
  name: alpha
  annotations:
    imported-from: cluster.conf:15
---
# From cluster.conf:29: <clusternode name="beta" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: beta
  annotations:
    imported-from: cluster.conf:29
---
# From cluster.conf:32: <clusternode name="gamma node" nodeid="300">
# cluster.conf:32: name="gamma node": the name is invalid here, so it is now gamma-node
apiVersion: microkernel/v1
kind: Node
metadata:
  name: gamma-node
  annotations:
    imported-from: cluster.conf:32
---
# From cluster.conf:35: <fencedevice name="ipmi-alpha" agent="fence_ipmilan" ipaddr="10.9.0.1" login="admin"
#   passwd="***" lanplus="1">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: ipmi-alpha
  annotations:
    imported-from: cluster.conf:35
spec:
  values:
    passwd: alpha-pw
---
# From cluster.conf:37: <fencedevice name="apc" agent="fence_apc" ipaddr="10.9.0.8" login="apc" passwd="***"
#   option="off">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: apc
  annotations:
    imported-from: cluster.conf:37
spec:
  values:
    passwd: apc-pw
---
# From cluster.conf:23: <device name="apc2" port="1" community="***">
# The values are readable here: keep this file as safe as the one that it comes from.
apiVersion: microkernel/v1
kind: Secret
metadata:
  name: alpha-2-apc2
  annotations:
    imported-from: cluster.conf:23
spec:
  values:
    community: private
---
# From cluster.conf:35: <fencedevice name="ipmi-alpha" agent="fence_ipmilan" ipaddr="10.9.0.1" login="admin"
#   passwd="***" lanplus="1">
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: ipmi-alpha
  annotations:
    imported-from: cluster.conf:35
spec:
  agent: fence_ipmilan
  parameters:
    ipaddr: 10.9.0.1
    lanplus: "1"
    login: admin
  secretParameters:
    passwd:
      secret: ipmi-alpha
      key: passwd
  delay: 3s # was post_fail_delay=3
---
# From cluster.conf:36: <fencedevice name="ipmi-beta" agent="/sbin/fence_ipmilan" ipaddr="10.9.0.2"
#   login="admin" passwd_script="/root/pw">
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: ipmi-beta
  annotations:
    imported-from: cluster.conf:36
spec:
  agent: fence_ipmilan
  parameters:
    ipaddr: 10.9.0.2
    login: admin
    passwd_script: /root/pw
  delay: 3s # was post_fail_delay=3
---
# From cluster.conf:37: <fencedevice name="apc" agent="fence_apc" ipaddr="10.9.0.8" login="apc" passwd="***"
#   option="off">
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: apc
  annotations:
    imported-from: cluster.conf:37
spec:
  agent: fence_apc
  parameters:
    ipaddr: 10.9.0.8
    login: apc
  secretParameters:
    passwd:
      secret: apc
      key: passwd
  delay: 3s # was post_fail_delay=3
---
# From cluster.conf:38: <fencedevice name="apc2" agent="fence_apc_snmp" ipaddr="10.9.0.9">
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: apc2
  annotations:
    imported-from: cluster.conf:38
spec:
  agent: fence_apc_snmp
  parameters:
    ipaddr: 10.9.0.9
  delay: 3s # was post_fail_delay=3
---
# From cluster.conf:39: <fencedevice name="odd" agent="fence_bullpap">
# cluster.conf:39: agent="fence_bullpap": kept, but Debian no longer ships fence_bullpap; install your own copy,
#   or replace it (--fence-agent fence_bullpap=NAME)
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: odd
  annotations:
    imported-from: cluster.conf:39
spec:
  agent: fence_bullpap
  delay: 3s # was post_fail_delay=3
---
# From cluster.conf:18: <method name="ipmi">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: alpha-1
  annotations:
    imported-from: cluster.conf:18
spec:
  node: alpha
  level: 1
  devices:
  - device: ipmi-alpha
  powerOn: true
---
# From cluster.conf:21: <method name="both-supplies">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: alpha-2
  annotations:
    imported-from: cluster.conf:21
spec:
  node: alpha
  level: 2
  devices:
  - device: apc
    parameters:
      port: "1"
  - device: apc2
    parameters:
      port: "1"
    secretParameters:
      community:
        secret: alpha-2-apc2
        key: community
  powerOn: true
---
# From cluster.conf:30: <method name="ipmi">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: beta-1
  annotations:
    imported-from: cluster.conf:30
spec:
  node: beta
  level: 1
  devices:
  - device: ipmi-beta
  powerOn: true
---
# From cluster.conf:69: <lvm name="vg" vg_name="vg0" lv_name="lv0">
# cluster.conf:69: <lvm>: vg_access_mode tagging is what HA-LVM did with volume_list in lvm.conf; system_id is
#   today's better way
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: vg
  annotations:
    imported-from: cluster.conf:69
spec:
  agent: ocf:heartbeat:LVM-activate
  parameters:
    lvname: lv0
    vg_access_mode: tagging
    vgname: vg0
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
  migrationThreshold: 3
  failureTimeout: 10m
---
# From cluster.conf:64: <fs name="data" device="LABEL=data" mountpoint="/srv" force_unmount="1" self_fence="1"
#   force_fsck="1">
# cluster.conf:64: <fs>: there is no fstype; auto lets mount find out
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: data
  annotations:
    imported-from: cluster.conf:64
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: LABEL=data
    directory: /srv
    force_unmount: "true"
    fstype: auto
    run_fsck: force
  operations:
  - operation: Start
    timeout: 2m
  - operation: Stop
    timeout: 1m
  - operation: Monitor
    interval: 45s
    timeout: 1m
  - operation: Monitor
    interval: 30s
    depth: 10
  migrationThreshold: 3
  failureTimeout: 10m
---
# From cluster.conf:63: <ip ref="10.0.0.10/24">
# cluster.conf:54: sleeptime="2": nothing waits after the address is taken away
# cluster.conf:54: monitor_link="0": an address always leaves a host without a link, if another host has one
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-10.0.0.10
  annotations:
    imported-from: cluster.conf:63
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    cidr_netmask: "24"
    ip: 10.0.0.10
    nic: bond0
  migrationThreshold: 3
  failureTimeout: 10m
---
# From cluster.conf:62: <script ref="web" name="ignored" __independent_subtree="2">
# cluster.conf:55: file="/opt/web/ctl": lsb:/opt/web/ctl: start and stop time out after 90s (rgmanager had no
#   limit), and status must follow the LSB: 0 means running, 3 stopped, and anything else failed
# cluster.conf:55: service_name="web": scripts get no name of the service
# cluster.conf:62: __independent_subtree="2": rgmanager kept the other resources running when it failed; in a
#   Group, the members after it are restarted with it
# cluster.conf:62: <script>: the name web is taken or invalid here, so it is now web-web
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: web-web
  annotations:
    imported-from: cluster.conf:62
spec:
  agent: lsb:/opt/web/ctl
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
  migrationThreshold: 3
  failureTimeout: 10m
---
# From cluster.conf:70: <apache name="apache" server_root="/etc/httpd" config_file="conf/httpd.conf"
#   shutdown_wait="30">
# cluster.conf:70: <apache>: the monitor asks the server's status page (parameter statusurl), not for the
#   process alone
# cluster.conf:70: shutdown_wait="30": timeout of Stop, at least 20s
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: apache
  annotations:
    imported-from: cluster.conf:70
spec:
  agent: ocf:heartbeat:apache
  parameters:
    configfile: /etc/httpd/conf/httpd.conf
  operations:
  - operation: Start
    timeout: 2m
  - operation: Stop
    timeout: 30s
  migrationThreshold: 3
  failureTimeout: 10m
---
# From cluster.conf:71: <mysql name="mysql" config_file="/etc/my.cnf" listen_address="10.0.0.10"
#   mysqld_options="--skip-networking" startup_wait="90">
# cluster.conf:71: <mysql>: it is disabled, because the agent would start it on each host's own /var/lib/mysql:
#   set the parameters datadir and socket as in its configuration file, and enable it
# cluster.conf:71: startup_wait="90": timeout of Start, at least 20s
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: mysql
  annotations:
    imported-from: cluster.conf:71
spec:
  agent: ocf:heartbeat:mysql
  parameters:
    additional_parameters: "--bind-address=10.0.0.10 --skip-networking"
    config: /etc/my.cnf
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 2m
  targetRole: Stopped
  migrationThreshold: 3
  failureTimeout: 10m
---
# From cluster.conf:74: <fs name="one" device="/dev/vg0/one" mountpoint="/mnt/one" fsid="12344" fstype="xfs"
#   options="noatime" force_unmount="0" quick_status="1">
# cluster.conf:74: quick_status="1": the monitor is light as it is
# cluster.conf:74: force_unmount="0": parameter force_unmount false: a stop fails while processes use it, and
#   then the node is fenced
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: one
  annotations:
    imported-from: cluster.conf:74
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/vg0/one
    directory: /mnt/one
    force_unmount: "false"
    fstype: xfs
    options: noatime
  operations:
  - operation: Start
    timeout: 15m
    onFail: Stop
  - operation: Stop
    timeout: 1m
  - operation: Monitor
    onFail: Stop
---
# From cluster.conf:76: <nfsclient ref="bob">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: exports-bob
  annotations:
    imported-from: cluster.conf:76
spec:
  agent: ocf:heartbeat:exportfs
  parameters:
    clientspec: bob.example.com
    directory: /mnt/one
    fsid: "7"
    options: rw
  operations:
  - operation: Start
    timeout: 40s
    onFail: Stop
  - operation: Stop
    timeout: 40s
  - operation: Monitor
    onFail: Stop
---
# From cluster.conf:77: <nfsclient ref="jim">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: exports-jim
  annotations:
    imported-from: cluster.conf:77
spec:
  agent: ocf:heartbeat:exportfs
  parameters:
    clientspec: jim.example.com
    directory: /mnt/one
    fsid: "12344"
    options: ro
  operations:
  - operation: Start
    timeout: 40s
    onFail: Stop
  - operation: Stop
    timeout: 40s
  - operation: Monitor
    onFail: Stop
---
# From cluster.conf:80: <clusterfs name="two" device="/dev/vg0/two" mountpoint="/mnt/two" fstype="gfs2">
# cluster.conf:80: <clusterfs>: without force_unmount, rgmanager failed to stop it while processes used it;
#   Filesystem kills these processes, because the node would otherwise be fenced (parameter force_unmount)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: two
  annotations:
    imported-from: cluster.conf:80
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /dev/vg0/two
    directory: /mnt/two
    fstype: gfs2
  operations:
  - operation: Start
    timeout: 1m
    onFail: Stop
  - operation: Stop
    timeout: 1m
  - operation: Monitor
    onFail: Stop
---
# From cluster.conf:81: <netfs name="home" host="filer" export="/vol/home" mountpoint="/home" fstype="nfs"
#   no_unmount="1">
# cluster.conf:81: <netfs>: without force_unmount, rgmanager failed to stop it while processes used it;
#   Filesystem kills these processes, because the node would otherwise be fenced (parameter force_unmount)
# cluster.conf:81: no_unmount="1": it is always unmounted when the resource stops
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: home
  annotations:
    imported-from: cluster.conf:81
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: filer:/vol/home
    directory: /home
    fstype: nfs
  operations:
  - operation: Start
    timeout: 1m
    onFail: Stop
  - operation: Stop
    timeout: 1m
  - operation: Monitor
    onFail: Stop
---
# From cluster.conf:83: <ip address="fd00::10" family="inet6">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-fd00--10
  annotations:
    imported-from: cluster.conf:83
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: fd00::10
  operations:
  - operation: Start
    onFail: Stop
  - operation: Monitor
    onFail: Stop
---
# From cluster.conf:82: <smb name="share" workgroup="LAB">
# cluster.conf:82: <smb>: no current agent is known for rgmanager's smb; kept in its place as smb.sh of provider
#   redhat, which Debian does not carry: the Group stops there until another agent is named
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: share
  annotations:
    imported-from: cluster.conf:82
spec:
  agent: ocf:redhat:smb.sh
  parameters:
    name: share
    workgroup: LAB
  operations:
  - operation: Start
    onFail: Stop
  - operation: Monitor
    onFail: Stop
---
# From cluster.conf:84: <oracledb name="ora" user="oracle" db_password="***">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ora
  annotations:
    imported-from: cluster.conf:84
spec:
  agent: ocf:heartbeat:oracle
  parameters:
    sid: ora
    user: oracle
  operations:
  - operation: Start
    timeout: 4m
    onFail: Stop
  - operation: Stop
    timeout: 4m
  - operation: Monitor
    onFail: Stop
---
# From cluster.conf:88: <script name="web" file="/etc/rc.d/init.d/alone" argument="x">
# cluster.conf:88: file="/etc/rc.d/init.d/alone": lsb:alone: start and stop time out after 90s (rgmanager had no
#   limit), and status must follow the LSB: 0 means running, 3 stopped, and anything else failed
# cluster.conf:88: argument="x": scripts take no parameters
# cluster.conf:88: <script>: the name web is taken or invalid here, so it is now alone-web
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: alone-web
  annotations:
    imported-from: cluster.conf:88
spec:
  agent: lsb:alone
  operations:
  - operation: Start
    timeout: 1m30s
    onFail: Stop
  - operation: Stop
    timeout: 1m30s
---
# From cluster.conf:89: <postgres-8 name="pg" config_file="/var/lib/pgsql/data/postgresql.conf"
#   postmaster_user="postgres">
# cluster.conf:89: <postgres-8>: pgdata is assumed to be the directory of config_file: check that; pgctl and
#   psql may need paths
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: pg
  annotations:
    imported-from: cluster.conf:89
spec:
  agent: ocf:heartbeat:pgsql
  parameters:
    config: /var/lib/pgsql/data/postgresql.conf
    pgdata: /var/lib/pgsql/data
    pgdba: postgres
  operations:
  - operation: Start
    timeout: 2m
    onFail: Stop
  - operation: Stop
    timeout: 2m
---
# From cluster.conf:90: <named name="dns" config_file="/etc/named.conf" named_sdb="1">
# cluster.conf:90: named_sdb="1": the agent runs the plain named
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: dns
  annotations:
    imported-from: cluster.conf:90
spec:
  agent: ocf:heartbeat:named
  parameters:
    named_config: /etc/named.conf
  operations:
  - operation: Start
    timeout: 2m
    onFail: Stop
  - operation: Stop
    timeout: 2m
---
# From cluster.conf:91: <openldap name="ldap" config_file="/etc/openldap/slapd.conf" url_list="ldap:///">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ldap
  annotations:
    imported-from: cluster.conf:91
spec:
  agent: ocf:heartbeat:slapd
  parameters:
    config: /etc/openldap/slapd.conf
    services: ldap:///
  operations:
  - operation: Start
    timeout: 2m
    onFail: Stop
  - operation: Stop
    timeout: 2m
---
# From cluster.conf:92: <bind-mount name="jail" source="/srv/a" mountpoint="/jail/a">
# cluster.conf:92: <bind-mount>: without force_unmount, rgmanager failed to stop it while processes used it;
#   Filesystem kills these processes, because the node would otherwise be fenced (parameter force_unmount)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: jail
  annotations:
    imported-from: cluster.conf:92
spec:
  agent: ocf:heartbeat:Filesystem
  parameters:
    device: /srv/a
    directory: /jail/a
    fstype: none
    options: bind
  operations:
  - operation: Start
    timeout: 1m
    onFail: Stop
  - operation: Stop
    timeout: 1m
---
# From cluster.conf:93: <SAPInstance InstanceName="C11_ASCS00_host">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: SAPInstance
  annotations:
    imported-from: cluster.conf:93
spec:
  agent: ocf:heartbeat:SAPInstance
  parameters:
    InstanceName: C11_ASCS00_host
  operations:
  - operation: Start
    timeout: 2m
    onFail: Stop
  - operation: Stop
    timeout: 2m
---
# From cluster.conf:94: <nfsserver name="server" nfspath="/srv/nfs">
# cluster.conf:94: <nfsserver>: it has no path, here or around it: make sure that nfs_shared_infodir is on the
#   shared volume
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: server
  annotations:
    imported-from: cluster.conf:94
spec:
  agent: ocf:heartbeat:nfsserver
  parameters:
    nfs_shared_infodir: /srv/nfs
  operations:
  - operation: Start
    timeout: 40s
    onFail: Stop
  - operation: Stop
    timeout: 40s
---
# From cluster.conf:97: <vm name="guest" domain="loose" migrate="live" hypervisor="qemu" exclusive="0">
# cluster.conf:97: <vm>: the machine was found by its name in libvirt; VirtualDomain takes a file, which must be
#   on each node: parameter config is where libvirt keeps one
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: guest
  annotations:
    imported-from: cluster.conf:97
spec:
  agent: ocf:heartbeat:VirtualDomain
  parameters:
    config: /etc/libvirt/qemu/guest.xml
    hypervisor: qemu:///system
    migration_transport: ssh
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
  stickiness: INFINITY
  allowMigrate: true
---
# From cluster.conf:98: <vm name="old" path="/etc/xen" recovery="relocate" autostart="0">
# cluster.conf:98: <vm>: the configuration is looked for under this path alone (parameter xmfile)
# cluster.conf:98: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m: after
#   that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: old
  annotations:
    imported-from: cluster.conf:98
spec:
  agent: ocf:heartbeat:Xen
  parameters:
    xmfile: /etc/xen/old
  operations:
  - operation: Start
    timeout: 1m30s
  - operation: Stop
    timeout: 1m30s
  targetRole: Stopped
  migrationThreshold: 1
  failureTimeout: 1m
  allowMigrate: true
---
# From cluster.conf:3: <cluster name="everything" alias="all" config_version="42">
# cluster.conf:3: Resource/dlm: cman started the lock manager at boot; this cloned Resource now starts it before
#   shared disks are mounted
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: dlm
  annotations:
    imported-from: cluster.conf:3
spec:
  agent: dlm:controld
  parameters:
    cluster-name: everything # the file systems were made for it
  clone:
    interleave: true
---
# From cluster.conf:61: <service name="web" domain="ordered" recovery="restart" max_restarts="2"
#   restart_expire_time="10m" __independent_subtree="1">
# cluster.conf:61: max_restarts="2": migrationThreshold 3, counted for each resource by itself; rgmanager
#   counted restarts of the service
apiVersion: microkernel/v1
kind: Group
metadata:
  name: web
  annotations:
    imported-from: cluster.conf:61
spec:
  members:
  - vg
  - data
  - ip-10.0.0.10
  - web-web
  - apache
  - mysql
  stickiness: 1
---
# From cluster.conf:73: <service name="nfs" domain="loose" recovery="disable" autostart="0" nfslock="1"
#   depend="service:web" depend_mode="soft">
# cluster.conf:73: nfslock="1": locks of NFS version 3 are not carried over; ocf:heartbeat:nfsnotify makes
#   clients take them again
# cluster.conf:73: depend="service:web": Order/web-then-nfs, optional: it applies when both start at the same
#   time
apiVersion: microkernel/v1
kind: Group
metadata:
  name: nfs
  annotations:
    imported-from: cluster.conf:73
spec:
  members:
  - one
  - exports-bob
  - exports-jim
  - two
  - home
  - ip-fd00--10
  - share
  - ora
  targetRole: Stopped
  stickiness: INFINITY
---
# From cluster.conf:87: <service name="alone" exclusive="1" recovery="restart-disable" priority="1"
#   depend="web">
# cluster.conf:87: priority="1": rgmanager used it only with central processing, where 1 came first; for a
#   Group, a higher priority comes first
# cluster.conf:87: exclusive="1": a Colocation of -INFINITY with each other service; rgmanager enforced it only
#   at failover, and an operator could override it
apiVersion: microkernel/v1
kind: Group
metadata:
  name: alone
  annotations:
    imported-from: cluster.conf:87
spec:
  members:
  - alone-web
  - pg
  - dns
  - ldap
  - jail
  - SAPInstance
  - server
---
# From cluster.conf:61: <service name="web" domain="ordered" recovery="restart" max_restarts="2"
#   restart_expire_time="10m" __independent_subtree="1">
apiVersion: microkernel/v1
kind: Location
metadata:
  name: web-beta
  annotations:
    imported-from: cluster.conf:61
spec:
  resource: web
  node: beta
  score: 101000
---
# From cluster.conf:61: <service name="web" domain="ordered" recovery="restart" max_restarts="2"
#   restart_expire_time="10m" __independent_subtree="1">
apiVersion: microkernel/v1
kind: Location
metadata:
  name: web-alpha
  annotations:
    imported-from: cluster.conf:61
spec:
  resource: web
  node: alpha
  score: 100000
---
# From cluster.conf:61: <service name="web" domain="ordered" recovery="restart" max_restarts="2"
#   restart_expire_time="10m" __independent_subtree="1">
apiVersion: microkernel/v1
kind: Location
metadata:
  name: web-gamma-node
  annotations:
    imported-from: cluster.conf:61
spec:
  resource: web
  node: gamma-node
  score: -INFINITY
---
# From cluster.conf:73: <service name="nfs" domain="loose" recovery="disable" autostart="0" nfslock="1"
#   depend="service:web" depend_mode="soft">
apiVersion: microkernel/v1
kind: Location
metadata:
  name: nfs-alpha
  annotations:
    imported-from: cluster.conf:73
spec:
  resource: nfs
  node: alpha
  score: 101000
---
# From cluster.conf:73: <service name="nfs" domain="loose" recovery="disable" autostart="0" nfslock="1"
#   depend="service:web" depend_mode="soft">
apiVersion: microkernel/v1
kind: Location
metadata:
  name: nfs-gamma-node
  annotations:
    imported-from: cluster.conf:73
spec:
  resource: nfs
  node: gamma-node
  score: 101000
---
# From cluster.conf:97: <vm name="guest" domain="loose" migrate="live" hypervisor="qemu" exclusive="0">
apiVersion: microkernel/v1
kind: Location
metadata:
  name: guest-alpha
  annotations:
    imported-from: cluster.conf:97
spec:
  resource: guest
  node: alpha
  score: 101000
---
# From cluster.conf:97: <vm name="guest" domain="loose" migrate="live" hypervisor="qemu" exclusive="0">
apiVersion: microkernel/v1
kind: Location
metadata:
  name: guest-gamma-node
  annotations:
    imported-from: cluster.conf:97
spec:
  resource: guest
  node: gamma-node
  score: 101000
---
# From cluster.conf:87: <service name="alone" exclusive="1" recovery="restart-disable" priority="1"
#   depend="web">
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: alone-apart-from-web
  annotations:
    imported-from: cluster.conf:87
spec:
  resource: alone
  with: web
  score: -INFINITY
---
# From cluster.conf:87: <service name="alone" exclusive="1" recovery="restart-disable" priority="1"
#   depend="web">
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: alone-apart-from-nfs
  annotations:
    imported-from: cluster.conf:87
spec:
  resource: alone
  with: nfs
  score: -INFINITY
---
# From cluster.conf:87: <service name="alone" exclusive="1" recovery="restart-disable" priority="1"
#   depend="web">
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: alone-apart-from-guest
  annotations:
    imported-from: cluster.conf:87
spec:
  resource: alone
  with: guest
  score: -INFINITY
---
# From cluster.conf:87: <service name="alone" exclusive="1" recovery="restart-disable" priority="1"
#   depend="web">
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: alone-apart-from-old
  annotations:
    imported-from: cluster.conf:87
spec:
  resource: alone
  with: old
  score: -INFINITY
---
# From cluster.conf:80: <clusterfs name="two" device="/dev/vg0/two" mountpoint="/mnt/two" fstype="gfs2">
apiVersion: microkernel/v1
kind: Colocation
metadata:
  name: two-with-dlm
  annotations:
    imported-from: cluster.conf:80
spec:
  resource: two
  with: dlm
  score: INFINITY
---
# From cluster.conf:73: <service name="nfs" domain="loose" recovery="disable" autostart="0" nfslock="1"
#   depend="service:web" depend_mode="soft">
apiVersion: microkernel/v1
kind: Order
metadata:
  name: web-then-nfs
  annotations:
    imported-from: cluster.conf:73
spec:
  first: web
  then: nfs
  kind: Optional
---
# From cluster.conf:87: <service name="alone" exclusive="1" recovery="restart-disable" priority="1"
#   depend="web">
apiVersion: microkernel/v1
kind: Order
metadata:
  name: web-then-alone
  annotations:
    imported-from: cluster.conf:87
spec:
  first: web
  then: alone
---
# From cluster.conf:80: <clusterfs name="two" device="/dev/vg0/two" mountpoint="/mnt/two" fstype="gfs2">
apiVersion: microkernel/v1
kind: Order
metadata:
  name: dlm-then-two
  annotations:
    imported-from: cluster.conf:80
spec:
  first: dlm
  then: two
