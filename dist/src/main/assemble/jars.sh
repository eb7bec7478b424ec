#!/bin/sh
# Puts the jars into an installation tree.
#
#   jars.sh SOURCE-TREE LIBRARY-DIRECTORY JAVA CONSOLE      CONSOLE is yes or no
set -eu

source=$1 lib=$2 java=$3 console=$4
target=$source/dist/target

rm -rf "$target/jars"
mkdir "$target/jars"
cd "$target/jars"
if [ "$console" = yes ]; then
    cp "$source"/conga/target/lib/*.jar "$source/conga/target/quorate-conga.jar" .
fi
cp "$target"/lib/*.jar .

# class_path JAR...: writes the file "manifest". A line that starts with a space continues the one before.
class_path() {
    echo 'Class-Path: '
    printf '  %s\n' "$@"
} > manifest

jar() { "${java%/java}/jar" -J-XX:TieredStopAtLevel=1 "$@"; }

# An application needs only the client's jar on its class path. quorate-common.jar contains the client too, for the
# applications that were built before there was a separate one.
class_path jackson-core.jar jackson-dataformat-cbor.jar
jar --update --file quorate-client.jar --manifest manifest
jar --update --file quorate-common.jar --manifest manifest -C "$source/client/target/classes" org

# The class paths of the daemons and of the commands. Opening a jar costs a millisecond, and Java opens all of them
# when it looks for a provider of time zones or loggers. The likeliest come first.
set -- quorate-common.jar
for file in "$target"/lib/*.jar; do
    case ${file##*/} in
        quorate-common.jar | quorate-client.jar | picocli.jar | quorate-postgres.jar | postgresql.jar) ;;
        angus-* | jakarta.* | jline-*) ;;
        *) set -- "$@" "${file##*/}" ;;
    esac
done
class_path "$@"
jar --create --file quorate-dist.jar --manifest manifest
class_path quorate-tools.jar quorate-common.jar jackson-core.jar jackson-dataformat-cbor.jar woodstox-core.jar \
    stax2-api.jar slf4j-api.jar logback-classic.jar logback-core.jar java-diff-utils.jar jline-terminal.jar
jar --create --file quorate-commands.jar --manifest manifest

"$java" -XX:TieredStopAtLevel=1 -cp "$target/classes" org.quorate.dist.InstalledJars "$lib" ./*.jar

# The arbiter's package stands alone, so its jar has the shared classes too.
cp "$source/arbiter/target/quorate-arbiter.jar" .
jar --update --file quorate-arbiter.jar -C "$source/common/target/classes" org
jar --update --file quorate-arbiter.jar -C "$source/client/target/classes" org
mkdir "$lib-arbiter"
"$java" -XX:TieredStopAtLevel=1 -cp "$target/classes" org.quorate.dist.InstalledJars "$lib-arbiter" quorate-arbiter.jar
