# shellcheck shell=bash disable=SC2154
# The parts of the nightly that a change affects. Sourced after table.sh.

# changed_files COMMIT: one on each line. Files that are not committed yet count too.
changed_files() {
    git -c core.quotePath=false diff --no-renames --name-only "$1" -- &&
        git -c core.quotePath=false ls-files --others --exclude-standard
}

# affected_parts FILES: takes and prints one on each line; a part may come more than once.
affected_parts() {
    local file name tests=
    while IFS= read -r file; do
        case $file in
            */src/test/java/*.java) tests+=$file$'\n' ;;
            *) parts_by_subject "$file" ;;
        esac
    done <<< "$1"
    [ -n "$tests" ] || return 0
    tests=$(with_users "${tests%$'\n'}")
    for name in "${parts[@]}"; do
        if runs_any "$name" "$tests"; then echo "$name"; fi
    done
}

# parts_by_subject FILE: the parts that have the subject which .ci/subjects gives the file.
# shellcheck disable=SC2053
parts_by_subject() {
    local pattern subject name
    while read -r pattern subject; do
        [[ ${pattern:-#} == \#* || $1 != $pattern ]] || break
    done < .ci/subjects
    [ "$subject" != all ] || echo "$tier: $1 affects every part, by .ci/subjects" >&2
    for name in "${parts[@]}"; do
        [[ " all ${subjects_of[$name]} " != *" $subject "* ]] || echo "$name"
    done
}

# with_users SOURCES: these test sources, and all that use one of them, directly or through others.
with_users() {
    local all new
    all=$(sort -u <<< "$1")
    new=$all
    while [ -n "$new" ]; do
        new=$(users_of "$new" | sort -u | comm -23 - <(echo "$all"))
        all=$(printf '%s\n' "$all" ${new:+"$new"} | sort -u)
    done
    echo "$all"
}

# users_of SOURCES: the test sources that name one of these classes: in its package by its simple name, and elsewhere
# by its full name.
users_of() {
    local source class
    while IFS= read -r source; do
        class=${source##*/}
        grep -slwF -e "${class%.java}" -- "${source%/*}"/*.java || :
    done <<< "$1"
    grep -rlwF --include='*.java' -e "$(sed 's,.*/src/test/java/,,; s,\.java$,,; y,/,.,' <<< "$1")" \
        -- "${test_folders[@]}" || :
}

# print_affected FILE...: a line for each file, with its parts after a colon. Paths begin at the root of the source tree.
print_affected() {
    local file affected
    [ $# -gt 0 ] || refuse "--affected needs files, such as cman/pom.xml"
    for file; do
        affected=$(affected_parts "$file" 2> /dev/null)
        echo "$file:${affected:+ }${affected//$'\n'/ }"
    done
}
