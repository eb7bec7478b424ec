# shellcheck shell=sh
# The locks between root's scripts. Whoever can read a file can lock it, so these files are in a directory that only
# root can enter. They are never removed. Java has the class PrivateLock for the same directory.

# take_lock NAME SECONDS COMMAND...: holds the lock as file descriptor 9. SECONDS limits the wait unless it is empty.
# COMMAND says what is waited for, once that takes more than a moment.
take_lock() {
    locks=${QUORATE_ROOT:-}/run/quorate-locks lock_limit=$2
    # shellcheck disable=SC2174
    [ -d "$locks" ] || (umask 022 && mkdir -p -m 700 "$locks") || return
    command exec 9>> "$locks/$1" || return
    shift 2
    ! flock -w 3 9 || return 0
    "$@"
    flock ${lock_limit:+-w "$lock_limit"} 9
}
