# shellcheck shell=bash disable=SC2034,SC2154
# Pacemaker with PAF's agent pgsqlms, for ../sh/postgres.sh. PAF leaves the repair of a failed primary to a person.
letter=p addresses=("$address") returns_by_itself=no token=${TOKEN:-3000}
[ -x /usr/lib/ocf/resource.d/heartbeat/pgsqlms ] || fail "there is no PAF: apt-get install resource-agents-paf"

# configure HOST: it streams from the service's address, but not from itself when it has that address.
configure() {
    site enter "$1" tee /srv/pg/postgresql.auto.conf <<END
listen_addresses = '*'
wal_keep_size = 1GB
synchronous_standby_names = 'any 1 (*)'
primary_conninfo = 'host=$address application_name=$1'
END
    site enter "$1" tee /srv/pg/pg_hba.conf <<END
local all all trust
host replication all $address/32 reject
host replication all 192.168.100.2$((${1#p} + 3))/32 reject
host all,replication all all trust
END
}

pg_ctl() { site enter "$1" sh -c "$as_postgres $bin/pg_ctl -D /srv/pg -l /tmp/postgres.log $2"; }

# clone HOST SOURCE: PAF accepts only a replica that was stopped cleanly.
clone() {
    site enter "$1" sh -ec "find /srv/pg -mindepth 1 -delete
        $as_postgres $bin/pg_basebackup --checkpoint=fast --write-recovery-conf -h $2 -D /srv/pg"
    configure "$1"
    pg_ctl "$1" start
    pg_ctl "$1" stop
}

set_up() {
    start_pacemaker
    on_all p "$directories"
    create_database p1
    configure p1
    pg_ctl p1 start
    clone p2 p1
    clone p3 p1
    pg_ctl p1 stop
    site enter p1 cibadmin --modify --scope configuration --xml-pipe < "$suites/paf.xml"
}

# A replica is a candidate once the primary's check has given it a score.
is_ready() {
    [ "$(site enter "$1" cibadmin --query --scope nodes | grep -c 'name="master-pg" value="[1-9][0-9][0-9]')" = 3 ] &&
        site enter "$1" crm_resource --wait
}

switch_over() {
    site enter "$1" crm_resource --move --promoted --resource db --node "$2"
    await is_primary "$2"
    await_commits
    site enter "$1" crm_resource --wait
    site enter "$1" crm_resource --clear --resource db
}

boot() {
    clone "$1" "$address"
    site enter "$1" sh -c "$boot_pacemaker"
}
