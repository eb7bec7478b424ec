# shellcheck shell=bash disable=SC2034,SC2154
# Which tests belong to which part. A test goes to the first part that is declared for it. Sourced after parts.sh.

# The end of a tag expression that leaves out the tags that are given away.
not_taken=
# By part: its tag, the JUnit tag expression of its tests, and patterns for the packages that it takes and leaves.
declare -A tag_of=() tests_of=() takes=() leaves=()
declare -A share_of=()
# By tag: a pattern for the packages that are given away.
declare -A packages_taken=()

# tagged PART TAG [PACKAGE...]: gives a part the remaining tests of this tier that have the tag. With packages or
# classes of system-tests it gets only theirs. The next parts then share out the same tag, and the last one names none.
tagged() {
    local IFS='|'
    tag_of[$1]=$2
    tests_of[$1]="$tier_tags & $2$not_taken"
    leaves[$1]=${packages_taken[$2]:-^$}
    if [ $# -gt 2 ]; then
        takes[$1]="/systemtest/(.*/)?(${*:3})[/.]"
        packages_taken[$2]="${leaves[$1]}|${takes[$1]}"
    else
        takes[$1]=.
        not_taken+=" & !$2"
    fi
}

# shared NAME COUNT TAG [PACKAGE...]: the same for the parts NAME-1 to NAME-COUNT, for tests that are too long for one.
# Each gets the same tests, and tells them by the property quorate.share, such as 1/2, which of their cases to run.
shared() {
    local share
    tagged "$1-1" "${@:3}"
    for ((share = 1; share <= $2; share++)); do
        share_of[$1-$share]=$share/$2
        tag_of[$1-$share]=$3 tests_of[$1-$share]=${tests_of[$1-1]}
        takes[$1-$share]=${takes[$1-1]} leaves[$1-$share]=${leaves[$1-1]}
    done
}

# sources_of PART: the test classes to search. A part without a tag names them in a function sources_of_PART.
sources_of() {
    local module
    [ -n "${tag_of[$1]:-}" ] || { "sources_of_$1"; return; }
    # Only the modules that use the tag, since each search starts a JVM.
    for module in $(tests_with "@Tag(\"${tag_of[$1]}\")" | cut -d / -f 1 | uniq); do
        find "$module/src/test/java" -name '*Test.java'
    done | awk -v takes="${takes[$1]}" -v leaves="${leaves[$1]}" '$0 ~ takes && $0 !~ leaves'
}

# tests_with TEXT: the sources of tests that contain it.
tests_with() { grep -rlF --include='*.java' -e "$1" -- */src/test/java || :; }

# print_tests PART...: a line for each part with tests, which has its name, tag expression and sources between colons.
print_tests() {
    local name
    for name; do
        [ -z "${tests_of[$name]:-}" ] || echo "$name:${tests_of[$name]}:$(sources_of "$name" | paste -sd ' ')"
    done
}
