#!/bin/sh
# Runs the Maven that .mvn/wrapper/maven-wrapper.properties names. The first call downloads it to ~/.m2/wrapper.
# If the download fails, an installed Maven runs instead.
#
# Environment: MVNW_REPOURL is a Maven repository to download from; MAVEN_USER_HOME replaces ~/.m2.
set -eu

property() { sed -n "s/^$1=//p" "$(dirname "$0")/.mvn/wrapper/maven-wrapper.properties"; }

url=$(property distributionUrl)
checksum=$(property distributionSha256Sum)
archive=${url##*/}
version=${archive#apache-maven-} version=${version%-bin.tar.gz}
[ -z "${MVNW_REPOURL:-}" ] || url=$MVNW_REPOURL/org/apache/maven/apache-maven/$version/$archive
downloads=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/dists
maven=$downloads/$checksum

download() {
    if command -v curl > /dev/null; then
        curl --fail --silent --show-error --location --connect-timeout 20 --output "$1" "$url"
    else
        wget --quiet --timeout=20 --tries=1 --output-document="$1" "$url"
    fi
}

if [ ! -d "$maven" ]; then
    mkdir -p "$downloads"
    work=$(mktemp -d "$downloads/new.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    echo "mvnw: downloading Maven $version" >&2
    if ! download "$work/$archive"; then
        command -v mvn > /dev/null || { echo "mvnw: cannot download $url; install Maven" >&2; exit 1; }
        echo "mvnw: cannot download $url; using the installed Maven" >&2
        rm -rf "$work"
        exec mvn "$@"
    fi
    echo "$checksum  $work/$archive" | sha256sum --check --status ||
        { echo "mvnw: $url has the wrong checksum; download from another place with MVNW_REPOURL" >&2; exit 1; }
    tar -xzf "$work/$archive" -C "$work"
    # Another call may have finished first.
    mv -T "$work/apache-maven-$version" "$maven" 2> /dev/null || [ -d "$maven" ]
    rm -rf "$work"
fi
exec "$maven/bin/mvn" "$@"
