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
"$java" -XX:TieredStopAtLevel=1 -cp "$target/classes" org.quorate.dist.StackMaps picocli.jar

# class_path JAR...: writes the file "manifest". A line that starts with a space continues the one before.
class_path() {
    echo 'Class-Path: '
    printf '  %s\n' "$@"
} > manifest

jar() { "${java%/java}/jar" -J-XX:TieredStopAtLevel=1 "$@"; }

# merge JAR MODULE...: one jar in place of several. Opening a jar costs each start of a command a millisecond.
merge() {
    merged=$1
    shift
    mkdir parts
    for module; do cp -R "$source/$module/target/classes/." parts; done
    jar --create --file "$merged" -C parts .
    rm -r parts
}
merge quorate-common.jar client common/config common/runtime common/checks common/status
merge quorate-tools.jar tools/shared tools/import tools/rhcs tools/quorate
rm quorate-common-*.jar quorate-tools-*.jar

# An application needs only the client's jar on its class path, or else quorate-common.jar.
class_path jackson-core.jar jackson-dataformat-cbor.jar
jar --update --file quorate-client.jar --manifest manifest
jar --update --file quorate-common.jar --manifest manifest

# libraries FOLDER: the names of the jars that a module needs, other than the parts of those two.
libraries() {
    for file in "$1"/*.jar; do
        case ${file##*/} in quorate-common-* | quorate-tools-* | quorate-client.jar) ;; *) echo "${file##*/}" ;; esac
    done
}

# The console has a class path of its own, so that no other program opens Jetty's jars.
if [ "$console" = yes ]; then
    # shellcheck disable=SC2046
    class_path quorate-common.jar $(libraries "$source/conga/target/lib")
    jar --update --file quorate-conga.jar --manifest manifest
fi

# The class paths of the daemons and of the commands. Java opens all jars when it looks for a provider of time zones or
# loggers. The likeliest come first.
set -- quorate-common.jar
for name in $(libraries "$target/lib") quorate-tools.jar; do
    case $name in
        picocli.jar | quorate-postgres.jar | postgresql.jar | angus-* | jakarta.* | jline-*) ;;
        *) set -- "$@" "$name" ;;
    esac
done
class_path "$@"
jar --create --file quorate-dist.jar --manifest manifest
class_path quorate-tools.jar quorate-common.jar jackson-core.jar jackson-dataformat-cbor.jar woodstox-core.jar \
    stax2-api.jar slf4j-api.jar logback-classic.jar logback-core.jar java-diff-utils.jar jline-terminal.jar picocli.jar
jar --create --file quorate-commands.jar --manifest manifest

"$java" -XX:TieredStopAtLevel=1 -cp "$target/classes" org.quorate.dist.InstalledJars "$lib" ./*.jar

# The arbiter's package stands alone, so its jar has the shared classes too.
cp "$source/qdisk/arbiter/target/quorate-arbiter.jar" .
mkdir parts
for module in common/runtime common/config client; do cp -R "$source/$module/target/classes/org" parts; done
jar --update --file quorate-arbiter.jar -C parts org
rm -r parts
mkdir "$lib-arbiter"
"$java" -XX:TieredStopAtLevel=1 -cp "$target/classes" org.quorate.dist.InstalledJars "$lib-arbiter" quorate-arbiter.jar
