# shellcheck shell=bash disable=SC2034,SC2154
# Patroni with etcd on the same hosts, for ../sh/postgres.sh. It moves no address, so the client tries each host.
letter=p addresses=(192.168.100.2{4,5,6}) returns_by_itself=yes log=/var/log/patroni.log
command -v patroni > /dev/null && command -v etcd > /dev/null ||
    fail "Patroni or etcd is missing: apt-get install patroni python3-etcd etcd-server"

boot() {
    local own=192.168.110.2$((${1#p} + 3))
    site enter "$1" tee /etc/patroni.yml <<END
scope: db
name: $1
restapi: {listen: '$own:8008', connect_address: '$own:8008'}
etcd3: {hosts: 'p1:2379,p2:2379,p3:2379'}
bootstrap:
  dcs:
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
      remove_data_directory_on_rewind_failure: true
      parameters: {archive_mode: 'on', archive_command: '$archive_command', wal_keep_size: 1GB}
      recovery_conf: {restore_command: '$restore_command'}
postgresql:
  listen: '0.0.0.0:5432'
  connect_address: '$own:5432'
  data_dir: /srv/pg
  bin_dir: $bin
  pg_hba: ['local all all trust', 'host all,replication all all trust']
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
watchdog: {mode: 'off'}
END
    site enter "$1" sh -c "exec < /dev/null >> $log 2>&1
        setsid etcd --name $1 --data-dir /srv/etcd \
            --listen-peer-urls http://$own:2380 --initial-advertise-peer-urls http://$1:2380 \
            --listen-client-urls http://$own:2379 --advertise-client-urls http://$own:2379 \
            --initial-cluster p1=http://p1:2380,p2=http://p2:2380,p3=http://p3:2380 &
        setsid $as_postgres patroni /etc/patroni.yml &"
}

set_up() {
    power_on p 4
    on_all p "$directories"
    boot p1
    boot p2
    boot p3
}

is_ready() { site enter "$1" curl -s "http://$1:8008/cluster" | grep -q sync_standby; }

# Only the synchronous replica can take over, so Patroni chooses.
switch_over() { site enter "$1" curl -sS --fail-with-body "http://$1:8008/switchover" -d "{\"leader\": \"$1\"}"; }
