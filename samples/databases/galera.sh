#!/bin/sh
# Prepares a Debian 13 host for galera.yaml, after `apt install mariadb-server rsync libxml2-utils`.
#
# usage: galera.sh OWN_ADDRESS
set -eu
systemctl disable --now mariadb
install -d -o mysql /var/log/mysql
cat >/etc/mysql/mariadb.conf.d/99-cluster.cnf <<END
[mysqld]
bind_address = 0.0.0.0
binlog_format = ROW
innodb_autoinc_lock_mode = 2
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_cluster_address = gcomm://n1,n2,n3
wsrep_node_address = $1
wsrep_sst_method = rsync
END
