# shellcheck shell=sh disable=SC2034,SC2154
# Part of the launcher: chooses the directory with the jars and caches. Reads tree, lib and name.
#
# Java maps its jars and caches, and crashes if they are overwritten, as by a newer tree that is copied over this one.
# So an installed tree runs from a copy, one for each version, which the first daemon makes. "contents" names the version
# and has the checksums of its files.

copies=$tree/var/lib/cluster/programs

# use_copy make|find: fails if there is no intact copy.
use_copy() {
    if ! copy_is_checked; then
        [ "$1" = make ] && [ -w "$lib" ] && [ -r "$lib/contents" ] || return 1
        tries=0
        # The files of a tree that is being replaced match "contents" again soon. Those changed by hand never will.
        until version=$(make_copy 6>&2 2>/dev/null); do
            if [ $tries = 10 ] || [ -z "$(find "$lib" -cmin -1 -print -quit)" ]; then
                timeout 1 logger -t "$name" "cannot copy $lib to $copies; check for free space, run $lib/renew-caches," \
                    "and stop this node's daemons before you upgrade"
                return 1
            fi
            tries=$((tries + 1))
            sleep 0.5
        done
    fi
    # fapolicyd lets only root open a jar that no package owns.
    { true < "$copies/$version/quorate-dist.jar"; } 2>/dev/null || return 1
    files=$copies/$version
    exec 4< "$files/quorate-dist.jar"   # marks the copy as in use, see make_copy
}

# Whether the copy matched "contents" during this boot, so after any power cut, and has not changed since. Checksums of
# all files would take too long for each command.
copy_is_checked() {
    read -r boot < /proc/sys/kernel/random/boot_id && read -r version < "$lib/contents" &&
        read -r checked < "$copies/$version/checked" && [ "$checked" = "$boot" ] &&
        [ -z "$(find "$copies/$version" -cnewer "$copies/$version/checked" -print -quit)" ]
} 2>/dev/null

# Checks this version's copy, replaces it if it is missing or damaged, and prints the version.
make_copy() {
    umask 022
    mkdir -p "$copies" && take_lock programs 20 report_other_copy && read -r version < "$lib/contents" || exit
    case $version in '' | *[!0-9a-z]*) exit 1 ;; esac
    copy=$copies/$version
    if ! is_intact "$copy"; then
        used=$(ls -l /proc/[0-9]*/fd)
        for old in "$copies"/*; do
            case $used in *"$old/"*) ;; *) rm -rf "$old" ;; esac
        done
        trap 'rm -rf "$copy.new"' EXIT  # half a copy may have filled the disk that the daemons need
        mkdir -p "$copy.new/aot" && cp "$lib/contents" "$copy.new" && cd "$lib" || exit
        # Only the files of this version: the one before may have left more.
        sed 1d "$copy.new/contents" | while read -r _ _ file; do cp -p "$file" "$copy.new/$file" || exit; done
        # Without the sync, a power cut would leave empty files under the final name.
        is_intact "$copy.new" && find "$copy.new" -exec sync {} + && rm -rf "$copy" && mv "$copy.new" "$copy" || exit
    fi
    echo "$boot" > "$copy/checked"
    echo "$version"
}

# File descriptor 6 is the standard error of make_copy's caller.
report_other_copy() {
    echo "waiting for another daemon to copy the programs to $copies" >&6
}

# is_intact COPY
is_intact() (
    cd "$1" && [ -s quorate-dist.jar ] &&
        { echo "$version"; sed '1d; s/.* //' contents | xargs cksum; } | cmp -s - contents
)

# cache_is_intact FILE: Java checks only the header of a cache, and crashes if the rest is damaged.
cache_is_intact() {
    [ -r "$1" ] || return 1
    [ "$verify_caches" = no ] || (cd "$lib" && sum=$(cksum "${1#"$lib"/}") && grep -qsxF "$sum" contents)
}

# choose_files make|find: sets files to the directory with the jars and caches.
choose_files() {
    files=$lib verify_caches=no
    # Nothing overwrites or damages a tree that is not installed, or that even its owner cannot write to.
    [ "$tree" = "${QUORATE_ROOT:-}" ] && { [ -w "$lib" ] || [ ! -O "$lib" ]; } || return 0
    use_copy "$1" || verify_caches=yes
}
