#!/bin/sh
# Makes an apt repository, DIRECTORY/apt, that a new key has signed. The public key is DIRECTORY/quorate.asc.
#
#   apt-repository.sh PACKAGES DIRECTORY
set -eu

GNUPGHOME=$(mktemp -d)
export GNUPGHOME
trap 'gpgconf --kill all; rm -r "$GNUPGHOME"' EXIT
gpg --batch --passphrase '' --quick-gen-key Test ed25519 sign never

index=dists/stable/main/binary-$(dpkg --print-architecture)
mkdir -p "$2/apt/pool" "$2/apt/$index"
gpg --armor --export > "$2/quorate.asc"
cp "$1"/*.deb "$2/apt/pool"
cd "$2/apt"
apt-ftparchive packages pool > "$index/Packages"
release=$(apt-ftparchive -o APT::FTPArchive::Release::Suite=stable release dists/stable)
echo "$release" | gpg --clearsign > dists/stable/InRelease
