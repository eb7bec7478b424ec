#!/bin/sh
# Makes a fresh root file system without Java, of this machine's release and from the mirror that its apt uses.
#
#   debian-root.sh DIRECTORY [MMDEBSTRAP-OPTION...]        keeps a finished one
#
# SUITE names another release, and FENCE_AGENTS other packages of fence agents.
set -eu

root=$1
shift
mkdir -p "${root%/*}"
exec 9> "$root.lock"
flock 9
[ ! -d "$root" ] || exit 0

. /etc/os-release
mirror=$(apt-get indextargets --format '$(REPO_URI)' "Codename: $VERSION_CODENAME" "Origin: ${NAME%% *}" | head -n 1)
[ -n "$mirror" ] || { echo "apt knows no mirror of $VERSION_CODENAME; run apt-get update" >&2; exit 1; }

rm -rf --one-file-system "$root.new"
# The cloud libraries of fence-agents are large and not needed.
unshare --mount mmdebstrap --variant=apt --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/lib/python3/dist-packages/botocore/data/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --include=iproute2,iputils-arping,mount,procps,psmisc,"${FENCE_AGENTS:-fence-agents}",telnet,systemd,nftables \
    --include=openssh-server,man-db,rpm,ipmitool,nginx,curl "$@" "${SUITE:-$VERSION_CODENAME}" "$root.new" "$mirror"
# Indexing all manual pages at each installation takes longer than the installation.
rm -f "$root.new/var/lib/man-db/auto-update"
# Only Getting started needs nginx, and its tests enable it as an installation would.
rm "$root.new/etc/systemd/system/multi-user.target.wants/nginx.service"
for link in "$root.new"/etc/rc?.d/S01nginx; do mv "$link" "${link%/*}/K01nginx"; done
mv "$root.new" "$root"
