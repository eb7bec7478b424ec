#!/bin/sh
# Prints the folder with the packages of an earlier commit. They are built from git's history once for each user, and
# are kept in ~/.cache/quorate/releases. The build has its own folder, because other tests may be using the tree that
# former.sh has made.
#
#   former-packages.sh SOURCE-TREE COMMIT      exits with 3 if the history here does not reach so far
set -eu

source=$1 commit=$2
folder=${XDG_CACHE_HOME:-$HOME/.cache}/quorate/releases/$commit-packages
echo "$folder"
exec >&2
mkdir -p "${folder%/*}"
exec 9> "$folder.lock"
flock 9
[ ! -d "$folder" ] || exit 0
git() { command git -c safe.directory='*' -C "$source" "$@"; }
git cat-file -e "$commit^{commit}" 2>/dev/null || exit 3

build=$folder.build
rm -rf "$build"
mkdir "$build"
git archive "$commit" | tar -xf - -C "$build"
(cd "$build" && mvn -B -q -T 2 -Dmaven.test.skip -Dcheckstyle.skip -Dquorate.caches=no -pl :quorate-packaging -am package)
sync -f "$build"
mv "$build/dist/target/packages" "$folder"
rm -rf "$build"
