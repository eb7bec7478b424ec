# Hosts in namespaces for scripts of whole nodes, by demo/src/main/site/site.sh. Sourced; wants $source, $tree and $work.
#
#   lay DISKS            lays the ground; hosts have at first what is in the folder "disk" of DISKS
#   site VERB WORD...    what site.sh does: slot, on, off, enter, ...
#   tear_down            ends every process and namespace of it; also done when the script ends
export LC_ALL=C

user=
userns=no
if [ "$(id -u)" != 0 ]; then
    user='--user --map-root-user'
    userns=yes
fi
holder=
trap 'end' EXIT
end() { [ -z "$holder" ] || kill -KILL "$holder" 2>/dev/null || :; }
fail() { echo "${0##*/}: $*" >&2; exit 1; }

lay() {
    mkdir -p "$work"
    rm -f "$work/in" "$work/out"
    mkfifo "$work/in" "$work/out"
    # shellcheck disable=SC2086
    unshare $user --mount --net --pid --fork --kill-child --propagation private sh \
        "$source/demo/src/main/site/site.sh" ground "$tree" "$1" $userns <"$work/in" >"$work/out" 2>"$work/log" &
    holder=$!
    exec 7>"$work/in"
    read -r said ground < "$work/out" && [ "$said" = up ] || { cat "$work/log" >&2; exit 1; }
}

inside() {
    # shellcheck disable=SC2086
    nsenter -t "$ground" ${user:+-U --preserve-credentials} -m -n -p "$@" 7>&-
}

site() { inside sh /run/quorate-site/ground/site.sh "$@"; }

tear_down() {
    end
    wait "$holder" 2>/dev/null || :
    holder=
}
