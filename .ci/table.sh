# shellcheck shell=bash disable=SC2034,SC2154
# Reads the table .ci/nightly-parts, and runs and lists its parts. Sourced after maven.sh.

# By part: the columns of its row, and the tag of its tests.
declare -A when_of=() lane_of=() runs_of=() roots_of=() subjects_of=() part_tag_of=()
# The end of the help.
described_parts=

read_table() {
    local line label=
    while IFS= read -r line; do
        case $line in
            '#'* | '') ;;
            ' '*) printf -v described_parts '%s  %-27s %s\n' "$described_parts" "$label" "${line#    }"; label= ;;
            *) add_row "$line" ;;
        esac
    done < .ci/nightly-parts
}

# add_row LINE: declares the parts of a row, and sets the label of its description.
add_row() {
    local row when lane runs inputs_set roots subjects name count=1 share
    read -r row when lane runs inputs_set roots subjects <<< "$1"
    label=${row%/*}
    [[ $row != */* ]] || { count=${row#*/}; label+="-{1..$count}"; }
    [ "$when" = night ] || label+=' (release)'
    for ((share = 1; share <= count; share++)); do
        name=${row%/*}
        [ "$count" -eq 1 ] || name+=-$share
        if [ "$when" = night ]; then
            part "$name" "${unused_by[$inputs_set]}"
        else
            part_on_request "$name" "${unused_by[$inputs_set]}"
        fi
        when_of[$name]=$when lane_of[$name]=$lane runs_of[$name]=$runs roots_of[$name]=$roots
        subjects_of[$name]=$subjects part_tag_of[$name]=part-${row%/*} share_of[$name]=$share/$count
        tests_of[$name]="nightly & ${part_tag_of[$name]}"
        eval "check_$name() { run_row $name; }"
        eval "sources_of_$name() { tests_with '@Tag(\"${part_tag_of[$name]}\")' | sed '/Test\\.java$/!d'; }"
    done
}

# run_row PART [OPTION...]: runs the part's tests as its column "runs" says.
run_row() {
    case ${runs_of[$1]} in
        plain) tests "$@" ;;
        lowest) priority=lowest tests "$@" ;;
        once) tests "$1" -DforkCount=1 "${@:2}" ;;
        *) node_tests "$1" "${runs_of[$1]}" "${@:2}" ;;
    esac
}

# lane COMMAND LANE: calls the command with the parts of the lane.
lane() {
    local name members=()
    for name in "${parts[@]}"; do
        [ "${lane_of[$name]}" != "$2" ] || members+=("$name")
    done
    "$1" "${members[@]}"
}

# Whether a chosen part tests the installed product.
needs_product() {
    local name
    for name in "${chosen[@]}"; do
        is_in "${runs_of[$name]}" plain lowest || return 0
    done
    return 1
}

# needs_root ROOT: whether a chosen part needs this root file system.
needs_root() {
    local name
    for name in "${chosen[@]}"; do
        [[ ,${roots_of[$name]}, != *,$1,* ]] || return 0
    done
    return 1
}

# print_parts_of_class CLASS: a name or a path, with or without ".java".
print_parts_of_class() {
    local class classes name found=no
    [ $# -eq 1 ] || refuse "--which needs one test class, such as AmhaTest"
    class=${1%.java}
    class=${class##*[./]}
    classes=$(classes_running "$class" | sort -u)
    [ -n "$classes" ] || refuse "there is no test class '$class'; --which needs a name such as AmhaTest"
    for name in "${parts[@]}"; do
        if runs_any "$name" "$classes"; then echo "$name"; found=yes; fi
    done
    [ $found = yes ] || echo "$tier: no part runs $class; all its tests run in .ci/run" >&2
}

# classes_running NAME: prints /CLASS.java for the test class of that name. For an interface whose name ends in Cases,
# it prints the test classes that implement it, and their subclasses.
classes_running() {
    local heir
    if [[ $1 != *Cases ]]; then
        find "${test_folders[@]}" -name '*Test.java' -printf '/%f\n' | grep -xF -e "/$1.java" || :
        return
    fi
    for heir in $(heirs_of "$1"); do
        { echo "$heir"; heirs_of "$heir" || :; } | sed 's|.*|/&.java|'
    done
}

heirs_of() {
    grep -rlzE --include='*Test.java' -e "class \w+[^{;]*(extends|implements)[^{;]*\b$1\b" "${test_folders[@]}" |
        sed 's|.*/||; s/\.java$//'
}

# runs_any PART SOURCES: the part runs tests of one of these sources, which are given one on each line.
runs_any() {
    local source
    for source in $(sources_of "$1" | grep -F -e "$2"); do
        if [[ ${tests_of[$1]} == nightly* ]] || ! is_left_out "$1" "$source"; then return 0; fi
    done
    return 1
}

# is_left_out PART SOURCE: the class has a tag that the part's expression excludes.
is_left_out() {
    local term
    for term in ${tests_of[$1]//&/}; do
        if [[ $term == !* ]] && grep -q "^@Tag(\"${term#!}\")" "$2"; then return 0; fi
    done
    return 1
}

# Prints the parts of .ci/run, of the night and of a release, each as NAME=JSON.
print_jobs() {
    local name
    .ci/run --list | json_list run
    printf '%s\n' "${usual[@]}" | json_list nightly
    for name in "${parts[@]}"; do
        [ "${when_of[$name]}" != release ] || echo "$name"
    done | json_list release
}

# json_list NAME: the lines of the input as one line.
json_list() { echo "$1=[$(sed 's/.*/"&"/' | paste -sd ,)]"; }
