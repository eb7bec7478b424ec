#!/bin/sh
# Writes the staged packages and their bill of materials.
#
#   packager.sh SOURCE-TREE OUTPUT-DIRECTORY VERSION-RELEASE TIMESTAMP MAINTAINER [deb|rpm|tar]
#
# $QUORATE_STAGE names another stage than dist/packaging/target/stage.
set -eu
export LC_ALL=C

read -r jdk < "$1/dist/target/root/usr/lib/quorate/jdk"
exec "$jdk/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dslf4j.internal.verbosity=ERROR \
    -cp "$1/dist/packaging/target/classes:$(cat "$1/dist/packaging/target/packager.classpath")" org.quorate.packaging.Packager \
    "${QUORATE_STAGE:-$1/dist/packaging/target/stage}" "$@"
