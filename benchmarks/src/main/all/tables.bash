# shellcheck shell=bash disable=SC2154
# The Markdown tables of a whole run, for ../sh/all.sh. A table is left out unless all of its parts are complete.

has() {
    local part
    for part; do [ -e "$out/$part/complete" ] || return 1; done
}

line() { printf '| %s ' "$@"; echo '|'; }

# heading TITLE COLUMN...
heading() {
    printf '\n## %s\n\n' "$1"
    shift
    line "$@"
    printf '|---%.0s' "$@"
    echo '|'
}

# spread DIVISOR: formats a median, a minimum and a maximum from its input; thousandths keep two decimals.
spread() {
    awk -v by="$1" '{ f = by == 1 ? "%d" : "%.2f"; printf f " (" f " to " f ")", $1 / by, $2 / by, $3 / by }'
}

# outage PART SUITE FAULT [TOKEN [DIVISOR]]: in seconds, without a divisor.
outage() {
    [ -s "$out/$1/rows" ] || "$java" -cp "$source/benchmarks/target/classes" org.quorate.benchmarks.FailoverReport \
        "$out/$1/rounds" rows > "$out/$1/rows"
    awk -v key="$2 $3 ${4:-default}" '$1 " " $2 " " $4 == key { print $5, $6, $7 }' "$out/$1/rows" | spread "${5:-1000}"
}

# failover_row TITLE PART SUITE TOKEN
failover_row() {
    line "$1" "$(awk -v key="$3 $4" '$1 " " $2 == key { printf "%.2f", $3 / 1000 }' "$out/$2/patience" 2> /dev/null)" \
        "$(outage "$2" "$3" panic "$4")" "$(outage "$2" "$3" crash "$4")"
}

failover_table() {
    local token
    token=$(awk '$2 != "default" { print $2 }' "$out/failover/patience")
    heading Failover 'Three nodes, s' 'Longest pause forgiven' 'Outage after a hang' 'Outage after a power cut'
    failover_row 'Quorate with its defaults' failover quorate default
    failover_row 'Pacemaker with its defaults' failover pacemaker default
    failover_row "Quorate at Pacemaker's patience, with \`token=\"$token\"\`" failover quorate "$token"
    failover_row "Quorate with its defaults and \`fence_ipmilan\`" device quorate default
    failover_row "Pacemaker with its defaults and \`fence_ipmilan\`" device pacemaker default
}

# pair_row TITLE FAULT DIVISOR
pair_row() { line "$1" "$(outage pair quorate "$2" default "$3")" "$(outage pair pacemaker "$2" default "$3")"; }

pair_tables() {
    heading 'Two nodes' 'Outage, s' Quorate Pacemaker
    pair_row 'Power cut' crash 1000
    pair_row Hang panic 1000
    pair_row "Hang, before a drill has tested the fence devices" untimed 1000
    heading 'A planned move and a killed process' 'Outage, ms' Quorate Pacemaker
    pair_row 'Planned move to a node that has just booted' move 1
    pair_row "The same by Quorate's agents alone, without a manager" agents 1
    pair_row 'Killed process' default 1
}

watchdog_table() {
    heading 'Without fence devices' 'Three nodes' 'Outage after a power cut, s'
    line 'Quorate with watchdogs' "$(outage watchdog quorate crash)"
    line 'Pacemaker with a fence device' "$(outage failover pacemaker crash)"
}

# postgres_cell SUITE TEXT DIVISOR
postgres_cell() {
    sed -n "/^$1, ms/,/lost:/s/^  $2.* \([0-9]*\) (\([0-9]*\) to \([0-9]*\)).*/\1 \2 \3/p" "$out/postgres/said" |
        spread "$3"
}

# postgres_row TITLE TEXT DIVISOR
postgres_row() { line "$1" "$(postgres_cell quorate "$2" "$3")" "$(postgres_cell patroni "$2" "$3")"; }

postgres_table() {
    heading 'PostgreSQL with replicas' Case Quorate Patroni
    postgres_row 'Power cut of the primary, s without commits' 'power cut' 1000
    postgres_row 'Switchover, s without commits' switchover 1000
    postgres_row 'Killed backend, s without commits' 'killed backend' 1000
    postgres_row 'Hung postmaster, s until a new connection commits' frozen 1000
    postgres_row "From the old primary's boot until it is a replica, s" 'from its boot' 1000
    postgres_row 'Commits a second, with 8 clients at full speed' commits 1
    # shellcheck disable=SC2046
    line 'Acknowledged commits that were lost' $(awk '$1 == "lost:" { print $2 }' "$out/postgres/said")
}

memory() { awk '$1 == "all" { printf "%.0f", $2 }' "$out/$1/said"; }

# seconds PART TEXT
seconds() { awk -v text="  $2" 'index($0, text) == 1 { print $NF }' "$out/$1/said"; }

size_table() {
    heading 'Memory and many services' Measure Result
    line "Memory of an idle node's five daemons, MiB" "$(memory size)"
    line 'From one update that adds 1,000 services until all have started, s' "$(seconds size 'from the update')"
    line 'From an update until one more service has started, s' "$(seconds size 'from an update')"
    line "From a node's failure until its third of the services has started elsewhere, s" \
        "$(seconds size 'from a power cut')"
    line "\`clustat\` with 1,000 services, s" "$(seconds size clustat)"
}

# command_time SERVICES LINE: of the first command that begins so.
command_time() { awk -v line="  $2 " 'index($0, line) == 1 { print $NF; exit }' "$out/commands/$1"; }

# command_row WORDS [TWIN]
command_row() {
    line "\`quorate $1\`" "$(command_time 2 "quorate $1")" "$(command_time 1000 "quorate $1")" \
        "${2:+\`$2\`: $(command_time 2 "$2")}"
}

commands_table() {
    heading Commands 'Command, s' '2 services' '1,000 services' "Pacemaker's, with 2"
    command_row help 'pcs --help'
    command_row status 'pcs status'
    command_row check
    command_row history 'pcs stonith history'
    command_row 'service why' 'crm_resource --why'
    command_row 'node why'
    command_row 'config show' 'pcs config show'
    command_row 'node drain --dry-run' 'crm_simulate -LR --node-down'
    command_row 'service move' 'pcs resource move'
    command_row 'service restart' 'pcs resource restart'
    command_row 'service add' 'pcs resource create'
}

# release_row TITLE BEFORE NOW
release_row() { line "$@" "$(awk "BEGIN { printf \"%.2f\", $3 / $2 }")"; }

# lock_rate FILE NUMBER: the pairs a second of that workload.
lock_rate() { sed -n 's/^first 10 s.* \([0-9,]*\) pairs.*/\1/p' "$out/release/$1" | sed -n "$2p" | tr -d ,; }

release_table() {
    local title number=0
    heading 'Beside the last release' Measure Release 'This build' Ratio
    release_row 'Memory of an idle node, MiB' "$(memory release)" "$(memory size)"
    release_row 'Start of 1,000 services, s' "$(seconds release 'from the update')" "$(seconds size 'from the update')"
    for title in 'one client' 'many names' 'one lock handed round'; do
        number=$((number + 1))
        release_row "Locks a second, $title" "$(lock_rate said $number)" "$(lock_rate locks $number)"
    done
}

tables() {
    ! has failover device || failover_table
    ! has pair || pair_tables
    ! has watchdog failover || watchdog_table
    ! has postgres || postgres_table
    ! has size || size_table
    ! has commands || commands_table
    ! has release size || release_table
}

# write_page TABLES PAGE: replaces the first table under each heading of the page that TABLES has too.
write_page() {
    awk '/^## / { heading = $0 }
        NR == FNR { if (/^\|/) table[heading] = table[heading] $0 "\n"; next }
        /^\|/ && heading in table { if (!replacing) printf "%s", table[heading]; replacing = 1; next }
        replacing { heading = ""; replacing = 0 }
        { print }' "$1" "$2" > "$out/page.md"
    cp "$out/page.md" "$2"
}
