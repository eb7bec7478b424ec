#!/bin/sh
# Gets a kernel of Debian, some of its modules, busybox and the tools of GFS2. It installs nothing.
#
#   download.sh DIRECTORY oldest|newest        keeps a finished one
#
# The oldest kernel is that of this machine's release. The newest is in Debian's unstable or experimental.
set -eu

target=$1 age=$2
wanted='virtio_pci virtio_blk virtio_net crc32c_generic tcp_diag dm_mod configfs dlm gfs2'
mkdir -p "${target%/*}"
exec 9> "$target.lock"
flock 9
[ ! -d "$target" ] || exit 0
rm -rf "$target.new"
mkdir -p "$target.new/scratch/lists/partial" "$target.new/modules"
cd "$target.new/scratch"

apt-get download -qq busybox-static gfs2-utils
if [ "$age" = newest ]; then
    . /etc/os-release
    mirror=$(apt-get indextargets --format '$(REPO_URI)' "Codename: $VERSION_CODENAME" 'Origin: Debian' | head -n 1)
    for suite in unstable experimental; do
        echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg target=Packages] $mirror $suite main"
    done > sources.list
    printf '%s\n' 'Package: *' 'Pin: release o=Debian' 'Pin-Priority: 500' > preferences
    printf '%s "%s";\n' Dir::Etc::SourceList "$PWD/sources.list" Dir::Etc::SourceParts - \
        Dir::Etc::Preferences "$PWD/preferences" Dir::State::Lists "$PWD/lists" Dir::State::Status /dev/null \
        Dir::Cache "$PWD" > apt.conf
    export APT_CONFIG="$PWD/apt.conf"
    apt-get update -qq --error-on=any
fi
# Newer releases have the kernel and its modules in packages of their own.
apt-cache depends --recurse --important linux-image-amd64 | grep -E '^linux-(image|binary|modules)-[0-9]' |
    xargs apt-get download -qq
for package in ./*.deb; do
    dpkg-deb -x "$package" files
done
find files -type f \( -name busybox -o -name '*.gfs2' -o -name "gfs2_*" \) -path '*bin/*' -exec cp -t .. {} +

# unpack: copies its input, which is a stream of xz or zstd, or neither.
unpack() {
    cat > packed
    case $(od -A n -t x1 -N 2 packed) in
        ' fd 37') xz -dc packed ;;
        ' 28 b5') zstd -qdc packed ;;
        *) cat packed ;;
    esac
}

# Under emulation, a kernel would take seconds to unpack itself. The boot protocol's header gives the number of setup
# sectors, and the offset and length of the payload behind them. The payload's last four bytes are its unpacked size.
image=$(find files -type f -name 'vmlinuz*')
field() { od -A n -t "u$2" -j $(($1)) -N "$2" "$image"; }
tail -c +$((($(field 0x1f1 1) + 1) * 512 + $(field 0x248 4) + 1)) "$image" | head -c $(($(field 0x24c 4) - 4)) |
    unpack > ../kernel

# add_module NAME: with those that it needs. A module without a file is built in.
add_module() {
    set -- "$(echo "$1" | tr - _)" "$(find files -name "$(echo "$1" | sed 's/[-_]/[-_]/g').ko*")"
    [ -n "$2" ] && [ ! -e "../modules/$1.ko" ] || return 0
    unpack < "$2" > "../modules/$1.ko"
    for needed in $(modinfo -F depends "../modules/$1.ko" | tr , ' '); do
        add_module "$needed"
    done
}
for module in $wanted; do
    add_module "$module"
done
modinfo -F vermagic ../modules/gfs2.ko | cut -d ' ' -f 1 > ../release

cd ../..
rm -rf "$target.new/scratch"
mv "$target.new" "$target"
