# shellcheck shell=bash disable=SC2154
# The parts of the nightly that a change affects. Sourced after selection.sh.

# changed_files COMMIT: one on each line. Files that are not committed yet count too.
changed_files() {
    git -c core.quotePath=false diff --no-renames --name-only "$1" -- &&
        git -c core.quotePath=false ls-files --others --exclude-standard
}

# affected_parts FILES: one on each line, some more than once.
affected_parts() {
    local file name changes=$1
    while IFS= read -r file; do parts_in_table "$file"; done <<< "$changes"

    # A class that is no test stands for the tests of its package.
    changes=$(sed -n '\,/src/test/java/,{ /Test\.java$/!s,[^/]*$,,; p }' <<< "$changes")
    [ -n "$changes" ] || return 0
    for name in "${!tests_of[@]}"; do
        for file in $(sources_of "$name" | grep -F "$changes"); do
            if may_have_tests "$name" "$file"; then echo "$name"; break; fi
        done
    done
}

# parts_in_table FILE: those of the first row of .ci/subjects that matches.
# shellcheck disable=SC2053
parts_in_table() {
    local row pattern name
    while read -ra row; do
        [[ ${row[0]:-#} != \#* && $1 == ${row[0]} ]] || continue
        [ "${row[1]:-}" != '*' ] || echo "$tier: $1 affects every part, by .ci/subjects" >&2
        for pattern in "${row[@]:1}"; do
            for name in "${parts[@]}"; do
                [[ $name != $pattern ]] || echo "$name"
            done
        done
        return
    done < .ci/subjects
}

# may_have_tests PART SOURCE: the source has each tag that the part needs, and its class none that the part leaves out.
may_have_tests() {
    local tag
    for tag in ${tests_of[$1]//&/}; do
        case $tag in
            !*) ! grep -q "^@Tag(\"${tag#!}\")" "$2" || return 1 ;;
            *) grep -q "@Tag(\"$tag\")" "$2" || return 1 ;;
        esac
    done
}
