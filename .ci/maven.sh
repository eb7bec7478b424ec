# shellcheck shell=bash disable=SC2154
# How the parts of both tiers build and test. Sourced after parts.sh.

# Paths that some parts do not read.
UNUSED_BY_TESTS='.github benchmarks/src'
# shellcheck disable=SC2034
UNUSED_BY_NODES="$UNUSED_BY_TESTS simulation/src model $(printf '%s/src/test ' \
    client common ccsd cman fenced arbiter qdisk dlm postgres rgmanager tools conga demo dist packaging)"
# shellcheck disable=SC2034
UNUSED_BY_SIMULATOR="$UNUSED_BY_TESTS *.md docs etc tools/src conga/src conga/web demo/src dist/src packaging/src \
    system-tests/src"

# The end of a tag expression that leaves out the tests of the parts that are declared so far.
not_taken=
# By part: its own tag, and the JUnit tag expression that selects its tests.
declare -A tag_of=() tests_of=()

# tagged PART TAG: gives a part the tests of this tier that have the tag, less those of the parts before it.
tagged() {
    tag_of[$1]=$2
    tests_of[$1]="$tier_tags & $2$not_taken"
    not_taken+=" & !$2"
}

# Under nohup and in the background signals are ignored, and the tests that send them would be skipped.
maven() { ${priority:-} env --default-signal=HUP,INT,QUIT mvn -B -ntp "$@" "${options[@]}"; }

# lowest COMMAND...: with the processor time that is left. Linux shares that out by sessions before priorities.
lowest() {
    setsid --wait sh -c '{ echo 19 > /proc/self/autogroup; } 2> /dev/null; exec nice -n 19 "$@"' sh "$@"
}

compile() { maven test-compile; }

# The phase verify adds the client's Javadoc and the poms for "mvn install".
package() { maven verify -Pafter-test -DskipTests; }

# verdict ARGUMENT...: see Verdict.java.
verdict() {
    "$jdk/bin/java" -XX:TieredStopAtLevel=1 -cp system-tests/target/test-classes org.quorate.systemtest.ci.Verdict "$@"
}

# reported NAME MAVEN-ARGUMENT...: runs tests whose reports get this name. The verdict judges the failures.
reported() { maven "${@:2}" -Dmaven.test.failure.ignore=true -Dsurefire.reportNameSuffix="$1"; }

# judge PART COMMAND...: runs tests, and fails if the command or the verdict on their reports does.
judge() {
    local status=0 report=$tier.$1
    rm -f ./*/target/surefire-reports/*-"$report"[.-]*
    "${@:2}" || status=1
    verdict . "$report" || status=1
    return $status
}

# surefire PART CLASS-LIST [OPTION...]: runs the part's tests among the classes. Surefire deletes its tempDir when a
# module is done, so parts that run side by side need their own.
surefire() {
    reported "$report" compile surefire:test -Pafter-test -Dgroups="${tests_of[$1]}" -Dsurefire.includesFile="$PWD/$2" \
        -DtempDir="surefire-$tier-$1" -Dsurefire.runOrder=alphabetical "${@:3}"
}

# first_run PART [OPTION...]: searches only the modules that use the part's tag, since each search starts a JVM.
first_run() {
    local module
    for module in $(git grep -l --untracked -F "@Tag(\"${tag_of[$1]}\")" -- '*.java' | cut -d / -f 1 | uniq); do
        find "$module/src/test/java" -name '*Test.java' -printf '%P\n'
    done > "$output/$1.classes"
    surefire "$1" "$output/$1.classes" "${@:2}"
}

# with_rerun PART [OPTION...]: a class that fails runs once more. It runs whole, since its cases may share a cluster.
with_rerun() {
    first_run "$@" || return
    verdict . "$report" --failed-classes > "$output/$1.again" || return
    [ ! -s "$output/$1.again" ] || report=$report.again surefire "$1" "$output/$1.again" "${@:2}"
}

# tests PART [OPTION...]
tests() { judge "$1" first_run "$@"; }

# node_tests PART FORKS [OPTION...]: runs so many classes at a time. Whole nodes share few cores, so they get a rerun.
node_tests() { judge "$1" with_rerun "$1" -DforkCount="$2" "${@:3}"; }
