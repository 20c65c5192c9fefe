#!/bin/sh
# Prepares a Debian 13 host for paf.yaml, after `apt install postgresql resource-agents-paf`.
#
# usage: PASSWORD=... paf.sh OWN_ADDRESS [FIRST_HOST]
# Run it on the first host, and then on the others, whose database it REPLACES with a copy from FIRST_HOST.
# Finally stop PostgreSQL on the first host: pg_ctlcluster 17 main stop
set -eu
cd /etc/postgresql/17/main
systemctl stop postgresql@17-main
echo manual >start.conf
cat >conf.d/cluster.conf <<END
listen_addresses = '*'
primary_conninfo = 'host=10.1.4.160 user=replication application_name=$(uname -n)'
synchronous_standby_names = 'ANY 1 (*)'
wal_keep_size = 1GB
wal_log_hints = on
logging_collector = on
END
# A host must not replicate from itself.
cat >>pg_hba.conf <<END
host replication all 10.1.4.160/32 reject
host replication all $1/32 reject
host replication replication 10.1.4.0/24 scram-sha-256
host all all 10.1.4.0/24 scram-sha-256
END
echo "*:*:*:replication:$PASSWORD" | runuser -u postgres -- sh -c 'umask 077; cat >~postgres/.pgpass'
if [ $# = 1 ]; then
    pg_ctlcluster 17 main start
    echo "set synchronous_commit = local; create role replication replication login password '$PASSWORD'" |
        runuser -u postgres -- psql
else
    data=/var/lib/postgresql/17/main
    runuser -u postgres -- sh -c "rm -r $data && pg_basebackup -h $2 -U replication -D $data -c fast && touch $data/standby.signal"
    # The agent takes a copy that has never run for a crashed primary.
    pg_ctlcluster 17 main start
    pg_ctlcluster 17 main stop
fi
