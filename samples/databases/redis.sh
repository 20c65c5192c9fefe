#!/bin/sh
# Prepares a Debian 13 host for redis.yaml, after `apt install redis-server`.
#
# usage: PASSWORD=... redis.sh
set -eu
systemctl disable --now redis-server
cat >>/etc/redis/redis.conf <<END
bind 0.0.0.0
requirepass $PASSWORD
masterauth $PASSWORD
appendonly yes
END
