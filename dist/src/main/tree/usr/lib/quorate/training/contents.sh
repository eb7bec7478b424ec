#!/bin/sh
# Writes "contents": an id of this version, then the checksum of each file that the launcher copies for the daemons.
#
#   contents.sh LIBRARY-DIRECTORY
set -eu
export LC_ALL=C

cd "$1"
set --
for file in *.jar aot/*; do
    [ ! -f "$file" ] || set -- "$@" "$file"
done
{ cat "$@" | sha256sum | cut -c 1-16; cksum "$@"; } > contents.new
sync contents.new
mv contents.new contents
sync .
