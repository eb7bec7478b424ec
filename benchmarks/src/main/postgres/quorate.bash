# shellcheck shell=bash disable=SC2034,SC2154
# Quorate with its agent postgres, for ../sh/postgres.sh.
letter=q addresses=("$address") returns_by_itself=yes log=/var/log/cluster/postgres-main.log token=${TOKEN:-10000}

set_up() {
    local service="<service name='db' instances='all'><postgres name='main' data='/srv/pg'/>"
    service+="<primary><ip address='$address'/></primary></service>"
    start_quorate
    on_all q "$directories"
    create_database q1
    cluster_conf 2 0 | sed "s,<rm>,&$service," > "$shared/next.conf"
    site enter q1 ccs_tool update /srv/shared/next.conf
}

is_ready() { shows 2 'replica .*\<synchronous, lag'; }
switch_over() { site enter "$1" clusvcadm -r db -m "$2"; }
boot() { site enter "$1" sh -c "$boot_quorate"; }
