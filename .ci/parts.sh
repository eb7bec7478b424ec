# shellcheck shell=bash
# Named parts of a tier: which are chosen, how they run side by side, and which have passed with today's inputs.
# Sourced by run and nightly, in the root of the source tree. Each part is a function check_NAME.

tier=${0##*/}
output=target/ci/$tier
parts=() usual=() chosen=() options=()
# By part: the paths that it does not read, the checksum of its inputs, and the process of the lane that begins with it.
declare -A ignored=() inputs=() lanes=()

git() { command git -c safe.directory='*' "$@"; }

# part NAME [PATHSPEC...]: declares a part. All files but the named ones are its inputs, so a new folder is never missed.
part() {
    part_on_request "$@"
    usual+=("$1")
}

# Like part, for one that runs only when it is named.
part_on_request() {
    parts+=("$1")
    ignored[$1]=${*:2}
}

# is_in WORD [WORD...]
is_in() { [[ " ${*:2} " == *" $1 "* ]]; }

refuse() {
    echo "$tier: $1" >&2
    exit 2
}

# input_files PART: the files that git tracks or would track, each followed by a zero byte.
input_files() {
    local paths
    read -ra paths <<< "${ignored[$1]}"
    git ls-files -z --cached --others --exclude-standard -- . "${paths[@]/#/:!}" | LC_ALL=C sort -z
}

# checksum PART: covers the names, contents and modes of its inputs. A deleted file adds its error message.
checksum() {
    {
        input_files "$1" | xargs -0 sha256sum || :
        input_files "$1" | xargs -0 stat -c '%a %N' || :
    } 2>&1 | sha256sum | cut -d ' ' -f 1
}

# choose_parts ARGUMENT...: sets chosen and options from the command line. Exits if there is nothing to run.
choose_parts() {
    local word name named=() changed=no list=no changes affected since=
    while [ $# -gt 0 ]; do
        word=$1
        shift
        case $word in
            -h | --help)
                sed -n '1d; /^# shellcheck/q; /^#/!q; s/^# \?//p' ".ci/$tier"
                printf %s "${described_parts:-}"
                exit ;;
            --list) list=yes ;;
            --tests) list=tests ;;
            --release)
                [ ${#parts[@]} -gt ${#usual[@]} ] || refuse "only .ci/nightly has --release"
                named+=("${parts[@]}") ;;
            --since)
                declare -F affected_parts > /dev/null || refuse "only .ci/nightly has --since; use --changed"
                since=${1:-}
                git rev-parse -q --verify --end-of-options "$since^{commit}" > /dev/null ||
                    refuse "'$since' after --since is no commit; name one, such as origin/main"
                shift ;;
            --since=*) set -- --since "${word#*=}" "$@" ;;
            --changed) changed=yes ;;
            -[DP]?*) options+=("$word") ;;
            -*) refuse "there is no option '$word', and Maven gets only -DNAME=VALUE and -PPROFILE; see --help" ;;
            *)
                is_in "$word" "${parts[@]}" || refuse "there is no part '$word'; choose from: ${parts[*]}"
                named+=("$word") ;;
        esac
    done
    [ ${#named[@]} -gt 0 ] || named=("${usual[@]}")
    if [ -n "$since" ]; then
        changes=$(changed_files "$since")
        [ -n "$changes" ] || { echo "$tier: no file differs from $since, so no part runs" >&2; exit 0; }
        affected=$(affected_parts "$changes")
        mapfile -t named < <(printf '%s\n' "${named[@]}" | grep -xF "$affected")
        [ ${#named[@]} -gt 0 ] || { echo "$tier: the changes affect none of the chosen parts" >&2; exit 0; }
    fi
    case $list in
        yes) exec printf '%s\n' "${named[@]}" ;;
        tests) print_tests "${named[@]}"; exit ;;
    esac
    # The lists above need no repository, because the quick tests read them in a source archive too.
    passed=$(git rev-parse --git-common-dir)/quorate-passed
    for name in "${parts[@]}"; do
        is_in "$name" "${named[@]}" || continue
        inputs[$name]=$(checksum "$name")
        if [ $changed = yes ] && [ -e "$passed/$tier-$name-${inputs[$name]}" ]; then
            echo "$tier: $name has passed with these inputs"
        else
            chosen+=("$name")
        fi
    done
    [ ${#chosen[@]} -gt 0 ] || exit 0
    rm -rf "$output"
    mkdir -p "$output" "$passed"
    # Until this run ends a part, an earlier pass does not count: the part may fail this time.
    for name in "${chosen[@]}"; do rm -f "$passed/$tier-$name-${inputs[$name]}"; done
    trap 'end_with_children $(ps -o pid= --ppid $$)' EXIT
}

# end_with_children PID...: a signal to this script alone reaches none of its parts. An interrupt from the terminal
# reaches neither a lane in the background nor a Maven in its own session.
end_with_children() {
    local pid children
    for pid; do
        mapfile -t children < <(ps -o pid:1= --ppid "$pid")
        kill "$pid" 2> /dev/null || :
        end_with_children "${children[@]}"
    done
}

# any_chosen PART...
any_chosen() {
    local name
    for name; do
        ! is_in "$name" "${chosen[@]}" || return 0
    done
    return 1
}

# only_chosen PART...: no other part is chosen.
only_chosen() {
    local name
    for name in "${chosen[@]}"; do
        is_in "$name" "$@" || return 1
    done
}

# timed NAME COMMAND...: runs a command, keeps its output, and notes its time and result. Sets status.
timed() {
    local start=$SECONDS result=passed
    echo "$tier: $1 starts"
    # A condition around the command would switch off "set -e" inside it.
    set +e
    (set -e; "${@:2}") 2>&1 | tee "$output/$1.log"
    status=${PIPESTATUS[0]}
    set -e
    [ $status -eq 0 ] || result="FAILED, see $output/$1.log"
    printf '%-14s %5d s  %s\n' "$1" $((SECONDS - start)) "$result" >> "$output/summary"
}

# needed NAME COMMAND...: a step that the parts after it cannot do without.
needed() {
    timed "$@"
    [ $status -eq 0 ] || { cat "$output/summary"; exit 1; }
}

# run_parts PART...: runs the chosen ones among them, in this order, and goes on after a failure.
run_parts() {
    local name
    for name; do
        any_chosen "$name" || continue
        timed "$name" "check_$name"
        [ $status -eq 0 ] || continue
        : > "$output/$name.passed"
        # Options can leave tests out, and a file that changed meanwhile may not have been checked.
        if [ ${#options[@]} -eq 0 ] && [ "$(checksum "$name")" = "${inputs[$name]}" ]; then
            : > "$passed/$tier-$name-${inputs[$name]}"
        fi
    done
}

# beside PART...: like run_parts, in the background. await_lanes prints the output.
beside() {
    run_parts "$@" > "$output/lane-$1.out" &
    lanes[$1]=$!
}

# await_lanes PART...: waits for the lanes that begin with these parts.
await_lanes() {
    local name
    for name; do
        [ -n "${lanes[$name]:-}" ] || continue
        wait "${lanes[$name]}" || :
        cat "$output/lane-$name.out"
        unset "lanes[$name]"
    done
}

# Prints the time and result of each step. Succeeds only if every chosen part has run and passed.
finish() {
    local name failed=()
    await_lanes "${parts[@]}"
    for name in "${chosen[@]}"; do
        [ -e "$output/$name.passed" ] || failed+=("$name")
    done
    # Whoever has only the end of the output must see why.
    for name in "${failed[@]}"; do
        echo "$tier: the failures of $name, and the end of its log:"
        grep -as -A 6 '<<< \(FAILURE\|ERROR\)!$' "$output/$name.log" | head -n 40 | cut -c 1-400 || :
        tail -n 15 "$output/$name.log" | cut -c 1-400 || :
    done
    cat "$output/summary"
    [ ${#failed[@]} -eq 0 ] || { echo "$tier: failed after $SECONDS s; repeat with: .ci/$tier ${failed[*]}"; return 1; }
    echo "$tier: passed in $SECONDS s"
}
