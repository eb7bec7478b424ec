#!/bin/sh
# Cross-builds the packages that differ on arm64, from those that build.sh has staged. Only libdlm and dlm_lock are
# compiled again. There is no quorate-runtime, which would be a copy of this machine's Java.
#
#   arm64.sh SOURCE-TREE OUTPUT-DIRECTORY VERSION-RELEASE TIMESTAMP MAINTAINER
set -eu

source=$1 output=$2
shift 2
export CC=aarch64-linux-gnu-gcc
# Without the headers of its own C library, Debian's cross compiler would try this machine's.
echo 'int main(void) {}' | $CC -include pthread.h -x c -o /dev/null - 2> /dev/null || {
    echo "packages: $CC cannot build a program; install gcc-aarch64-linux-gnu and libc6-dev-arm64-cross" >&2
    exit 1
}

work=$(mktemp -d "$source/dist/packaging/target/arm64.XXXXXX")
trap 'rm -rf "$work"' EXIT
mkdir "$work/stage" "$work/packages"
for package in "$source"/dist/packaging/target/stage/*; do
    [ "${package##*/}" = quorate-runtime ] || cp -a "$package" "$work/stage"
done
sh "$source/dist/src/main/assemble/libdlm.sh" "$source" "$work/stage/quorate/all"

QUORATE_STAGE=$work/stage sh "$source/dist/packaging/src/main/packages/packager.sh" "$source" "$work/packages" "$@"
mv "$work"/packages/*_arm64.deb "$work"/packages/*.aarch64.* "$output"
