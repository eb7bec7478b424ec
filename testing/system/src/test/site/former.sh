#!/bin/sh
# Prints the path of the installed tree of an earlier commit, which has no start-up caches. The tree is built from git's
# history once for each user and JDK, and is kept in ~/.cache/quorate/releases.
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

rm -rf "$folder"
mkdir -p "$folder"
git archive "$commit" | tar -xf - -C "$folder"
(cd "$folder" && mvn -B -q -T 2 -Dmaven.test.skip -Dcheckstyle.skip -Dquorate.quick -Dquorate.caches=no \
    -pl dist -am package)
sync -f "$folder"
echo "$made_by" > "$folder/whole"
