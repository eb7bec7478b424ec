# shellcheck shell=bash disable=SC2154
# How the parts of both tiers build and test. Sourced after parts.sh and selection.sh.

# Paths that some parts do not read.
UNUSED_BY_TESTS='.github benchmarks/src'
# shellcheck disable=SC2034
UNUSED_BY_NODES="$UNUSED_BY_TESTS testing/simulation/src testing/model $(printf '%s/src/test ' \
    client common/{config,runtime,checks,status} ccsd cman fenced qdisk qdisk/arbiter dlm rgmanager \
    agents/{scripts,postgres} tools/{shared,import,rhcs,quorate} conga demo dist dist/packaging)"
# shellcheck disable=SC2034
UNUSED_BY_SIMULATOR="$UNUSED_BY_TESTS *.md docs etc tools conga/src conga/web demo/src dist/src dist/packaging/src \
    testing/system/src"

# Under nohup and in the background signals are ignored, and the tests that send them would be skipped.
with_signals() { ${priority:-} env --default-signal=HUP,INT,QUIT "$@"; }

maven() { with_signals mvn -B -ntp "$@" "${options[@]}"; }

# lowest COMMAND...: with the processor time that is left. Linux shares that out by sessions before priorities.
lowest() {
    setsid --wait sh -c '{ echo 19 > /proc/self/autogroup; } 2> /dev/null; exec nice -n 19 "$@"' sh "$@"
}

# with_bash COMMAND...: with bash as /bin/sh, as on RHEL and SLES.
with_bash() { unshare --mount sh -c 'mount --bind /bin/bash /bin/sh && exec "$@"' sh "$@"; }

compile() { maven test-compile; }

# The phase verify adds the client's Javadoc and the poms for "mvn install".
package() { maven verify -Pafter-test -DskipTests; }

# verdict ARGUMENT...: see Verdict.java.
verdict() {
    "$jdk/bin/java" -XX:TieredStopAtLevel=1 -cp testing/system/target/test-classes \
        org.quorate.systemtest.ci.Verdict "$@"
}

# reported COMMAND...: runs Maven's tests, with all their seeds unless sample is true. Their reports get the name of the
# part, and the verdict judges the failures.
reported() {
    "$@" -Dquorate.sample="${sample:-false}" -Dmaven.test.failure.ignore=true -Dsurefire.reportNameSuffix="$report"
}

# judge PART COMMAND...: runs tests, and fails if the command or the verdict on their reports does.
judge() {
    local status=0 report=$tier.$1
    rm -f ./{*,*/*}/target/surefire-reports/*-"$report"[.-]*
    : > "$output/$1.began"
    "${@:2}" || status=1
    verdict . "$report" || status=1
    [ $status -eq 0 ] || keep_logs "$1"
    return $status
}

# keep_logs PART: copies what the tests have written since the part began, because the next run overwrites it. Root
# file systems and disk images stay behind. Parts beside this one may remove a file meanwhile, which is no failure.
keep_logs() {
    local kept
    mkdir -p target/ci/failures
    kept=$(mktemp -d "target/ci/failures/$tier-$1-$(date +%Y%m%dT%H%M%S)-XXX")
    find "$output/$1.log" ./{*,*/*}/target/surefire-reports ./testing/system/target \
        -type d \( -name '*-root' -o -name '*-root.new' -o -name 'vm-image*' -o -name control-groups \) -prune -o \
        -type f -size -100M -newer "$output/$1.began" -exec cp -p --parents -t "$kept" {} + 2> /dev/null || :
    echo "$tier: the logs of this failure are kept in $kept"
}

# surefire PART CLASS-LIST [OPTION...]: runs the part's tests among the classes. Surefire deletes its tempDir when a
# module is done, so parts that run side by side need their own.
surefire() {
    reported maven compile surefire:test -Pafter-test -Dgroups="${tests_of[$1]}" -Dsurefire.includesFile="$PWD/$2" \
        -DtempDir="surefire-$tier-$1" -Dsurefire.runOrder=alphabetical ${fresh_seeds:+"$fresh_seeds"} \
        -Dquorate.share="${share_of[$1]:-1/1}" "${@:3}"
}

# first_run PART [OPTION...]
first_run() {
    sources_of "$1" | sed 's,.*/src/test/java/,,' > "$output/$1.classes"
    # Surefire would take an empty list for all classes.
    [ -s "$output/$1.classes" ] || { echo "$tier: $1 has no tests"; return 1; }
    surefire "$1" "$output/$1.classes" "${@:2}"
}

# with_rerun PART [OPTION...]: a class that fails runs once more. It runs whole, since its cases may share a cluster.
with_rerun() {
    first_run "$@" || return
    verdict . "$report" --failed-classes > "$output/$1.again" || return
    [ -s "$output/$1.again" ] || return 0
    keep_logs "$1"
    report=$report.again surefire "$1" "$output/$1.again" "${@:2}"
}

# tests PART [OPTION...]
tests() { judge "$1" first_run "$@"; }

# node_tests PART FORKS [OPTION...]: runs so many classes at a time. Whole nodes share few cores, so they get a rerun.
node_tests() { judge "$1" with_rerun "$1" -DforkCount="$2" "${@:3}"; }
