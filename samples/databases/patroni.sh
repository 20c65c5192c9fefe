#!/bin/sh
# Prepares a Debian 13 host for patroni.yaml, after `apt install postgresql patroni python3-etcd microkernel-etcd-gateway`.
#
# usage: PASSWORD=... patroni.sh OWN_ADDRESS
set -eu
systemctl disable --now patroni
systemctl stop postgresql@17-main
echo manual >/etc/postgresql/17/main/start.conf
# PostgreSQL must not go on as a primary after Patroni has died.
mkdir -p /etc/systemd/system/patroni.service.d
printf '[Service]\nKillMode=mixed\nTimeoutStopSec=5min\n' >/etc/systemd/system/patroni.service.d/cluster.conf
systemctl daemon-reload
# This keeps Patroni from damaging a new copy whose first start has failed; the script says how.
ln -sf /usr/share/microkernel/patroni/guarded-postgres /etc/patroni/postgres
ln -sf /usr/lib/postgresql/17/bin/postgres /etc/patroni/postgres.real
install -m 640 -g postgres /dev/null /etc/patroni/config.yml
cat >/etc/patroni/config.yml <<END
scope: main
# The address follows the leader only if this is the name of the node.
name: $(uname -n)
etcd3: { host: "127.0.0.1:2379", username: patroni, password: "$PASSWORD" }
restapi:
  listen: $1:8008
  connect_address: $1:8008
  authentication: { username: patroni, password: "$PASSWORD" }
# The host's watchdog belongs to the cluster.
watchdog: { mode: "off" }
bootstrap:
  initdb: [data-checksums, encoding: UTF8]
  dcs:
    # The store of two hosts pauses until a lost host is fenced; the primary waits retry_timeout for it.
    ttl: 45
    retry_timeout: 20
    loop_wait: 3
    # While the store pauses, as in a restart of a core, the primary continues if it reaches every other member.
    failsafe_mode: true
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
      remove_data_directory_on_rewind_failure: true
      # Commits wait so long for a replica that is gone.
      parameters: { wal_sender_timeout: 10s }
postgresql:
  listen: 0.0.0.0:5432
  connect_address: $1:5432
  use_unix_socket: true
  use_unix_socket_repl: true
  bin_dir: /usr/lib/postgresql/17/bin
  bin_name: { postgres: /etc/patroni/postgres }
  # It keeps a stale copy that you promote from taking the timeline of the primary that it replaces.
  pre_promote: python3 -BEs /usr/share/microkernel/patroni/new_timeline.py /etc/patroni/config.yml
  data_dir: /var/lib/postgresql/17/patroni
  authentication:
    superuser: { username: postgres, password: "$PASSWORD" }
    replication: { username: replication, password: "$PASSWORD" }
  pg_hba:
    - local all all peer
    - local replication replication scram-sha-256
    - host replication replication 10.1.4.0/24 scram-sha-256
    - host all all 10.1.4.0/24 scram-sha-256
END
