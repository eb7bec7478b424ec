#!/bin/sh
# Unpacks Java, PAM and apt's signature checker of Debian 13 for arm64, from the mirror that this machine's apt uses.
# It runs none of their code, and keeps the package lists.
#
#   arm64-root.sh DIRECTORY        keeps a finished one
set -eu

root=$1
mkdir -p "${root%/*}"
exec 9> "$root.lock"
flock 9
[ ! -d "$root" ] || exit 0

mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
[ -n "$mirror" ] || { echo "apt knows no mirror of Debian; run apt-get update" >&2; exit 1; }

rm -rf --one-file-system "$root.new"
unshare --mount mmdebstrap --variant=extract --architectures=arm64 --skip=check/qemu,cleanup/apt/lists \
    --keyring=/usr/share/keyrings/debian-archive-keyring.gpg \
    --include=openjdk-25-jre-headless,libpam-modules,sqv trixie "$root.new" "$mirror"
# For qemu -L; the package base-files would bring this link.
ln -s usr/lib "$root.new/lib"
mv "$root.new" "$root"
