#!/bin/sh
# Prints the path of the installed tree of an earlier commit, which has no start-up caches. The tree is built from git's
# history once for each user and JDK, and is kept in ~/.cache/quorate/releases. 0.1.0 is compiled directly, with today's
# libraries, which is quicker than its own build.
#
#   former.sh SOURCE-TREE COMMIT      exits with 3 if the history here does not reach so far
set -eu

source=$1 commit=$2
folder=${XDG_CACHE_HOME:-$HOME/.cache}/quorate/releases/$commit
echo "$folder/dist/target/root"
exec >&2
mkdir -p "${folder%/*}"
# Tests in other JVMs may want the same release.
exec 9> "$folder.lock"
flock 9
java=$(sh "$source/dist/src/main/tree/usr/lib/quorate/launcher/which-java")
made_by="$java $(cksum < "$0")"
[ "$(cat "$folder/whole" 2>/dev/null)" != "$made_by" ] || exit 0
git() { command git -c safe.directory='*' -C "$source" "$@"; }
git cat-file -e "$commit^{commit}" 2>/dev/null || exit 3

finish() {
    sync -f "$folder"
    echo "$made_by" > "$folder/whole"
}

rm -rf "$folder"
mkdir -p "$folder"
git archive "$commit" | tar -xf - -C "$folder"
# From 0.2.0 on, the tree needs a jar for each module.
if [ -d "$folder/conga" ]; then
    (cd "$folder" && mvn -B -q -T 2 -Dmaven.test.skip -Dcheckstyle.skip -Dquorate.quick -Dquorate.caches=no \
        -pl dist -am package)
    finish
    exit
fi
target=$folder/dist/target
mkdir -p "$target/lib" "$target/classes"
cp "$source"/dist/target/lib/*.jar "$target/lib"
rm -f "$target"/lib/quorate-*.jar
cp -R "$source/dist/target/build-lib" "$target"

# All modules at once, in one jar.
cd "$folder"
modules='common ccsd cman fenced dlm rgmanager tools dist'
for module in $modules; do
    find "$module/src/main/java" -name '*.java'
    [ ! -d "$module/src/main/resources" ] || cp -R "$module/src/main/resources/." "$target/classes"
done | grep -v /package-info > sources
libraries=$(printf '%s:' "$target"/lib/*.jar "$target"/build-lib/*.jar)
"${java%/java}/javac" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 -nowarn -proc:none -parameters --release 25 \
    -cp "$libraries" -d "$target/classes" @sources
{
    printf 'Class-Path:'
    for jar in "$target"/lib/*.jar; do printf ' %s\n ' "${jar##*/}"; done
    echo
} > manifest
"${java%/java}/jar" --create --manifest manifest --file "$target/quorate-dist.jar" -C "$target/classes" .
sh dist/src/main/package/assemble.sh "$folder" no
finish
