# shellcheck shell=bash disable=SC2034,SC2154
# The tests of each part. Sourced after parts.sh.

# The folders with the sources of tests. Modules lie at the top, or one level below it.
shopt -s nullglob
test_folders=(*/src/test/java */*/src/test/java)
shopt -u nullglob

# The end of a tag expression that leaves out the tags that earlier parts have taken.
not_taken=
# By part: its tag in .ci/run, the JUnit tag expression of its tests, and its share of their cases, such as 1/2.
declare -A tag_of=() tests_of=() share_of=()

# tagged PART TAG: gives a part of .ci/run the tests that have the tag, unless an earlier part has taken them.
tagged() {
    tag_of[$1]=$2
    tests_of[$1]="!nightly & $2$not_taken"
    not_taken+=" & !$2"
}

# sources_of PART: the test classes to search. A part that is not "tagged" names them in a function sources_of_PART.
sources_of() {
    local module
    [ -n "${tag_of[$1]:-}" ] || { "sources_of_$1"; return; }
    # Only the modules that use the tag, since each search starts a JVM.
    for module in $(tests_with "@Tag(\"${tag_of[$1]}\")" | sed 's,/src/test/java/.*,,' | uniq); do
        find "$module/src/test/java" -name '*Test.java'
    done
}

# tests_with TEXT: the sources of tests that contain it.
tests_with() { grep -rlF --include='*.java' -e "$1" -- "${test_folders[@]}" || :; }

# print_tests PART...: a line for each part with tests, which has its name, tag expression and sources between colons.
print_tests() {
    local name
    for name; do
        [ -z "${tests_of[$name]:-}" ] || echo "$name:${tests_of[$name]}:$(sources_of "$name" | paste -sd ' ')"
    done
}
