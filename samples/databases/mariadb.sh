#!/bin/sh
# Prepares a Debian 13 host for mariadb.yaml, after `apt install mariadb-server`.
#
# usage: PASSWORD=... mariadb.sh OWN_ADDRESS     all hosts must begin with the same data
set -eu
systemctl start mariadb
# The agent elects a primary only among hosts that have a position in the log.
mariadb <<END
grant all on *.* to replication@localhost identified by '$PASSWORD';
grant replication slave on *.* to replication@'10.1.4.%' identified by '$PASSWORD';
set global gtid_slave_pos = '0-1-1';
END
systemctl disable --now mariadb
install -d -o mysql /var/log/mysql
cat >/etc/mysql/mariadb.conf.d/99-cluster.cnf <<END
[mysqld]
bind_address = 0.0.0.0
skip_name_resolve
server_id = ${1##*.}
log_bin = binlog
# A new primary must be able to pass on what it got as a replica. The agent's own option for this is never applied.
log_slave_updates = ON
relay_log = relay
binlog_format = ROW
read_only = ON
# Wait for a replica as long as it takes, and after a crash drop what no replica had confirmed.
rpl_semi_sync_master_timeout = 4294967295
rpl_semi_sync_slave_enabled = ON
init_rpl_role = SLAVE
END
