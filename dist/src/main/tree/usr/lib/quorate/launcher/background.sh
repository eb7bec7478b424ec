# shellcheck shell=sh disable=SC2034,SC2154
# Part of the launcher: starts a daemon in the background, and restarts it after a crash. Reads lib, name and kind.

# A daemon goes to the background unless it is told not to, or only asked something.
into_background() {
    case $kind in daemon | respawn) ;; *) return 1 ;; esac
    for word; do
        case $word in -f | -D | -h | --help | -V | --completion) return 1 ;; esac
    done
}

# Starts a daemon by a command that leaves this session, with its third file as the way to tell us that it is ready.
# It says ready there, or error for each fault; what else comes is Java's own complaint.
background() {
    cd /                                # a service may have to unmount where we were called
    umask 022                           # what services write is not the caller's private matter
    { "$@" 3>&1 </dev/null 2>&1 >/dev/null & } | {
        status=
        while read -r word rest; do
            case $word in
                ready) exit 0 ;;
                error)
                    status=${rest%% *}
                    echo "$name: ${rest#* }" >&2
                    ;;
                *) echo "$name: $word $rest" >&2 ;;
            esac
        done
        [ -z "$status" ] || exit "$status"
        echo "$name: exited before it was ready; see /var/log/cluster/$name.log" >&2
        exit 1
    }
}

# Runs a daemon again and again until it ends by itself: after a clean end or a refusal to start, not after a crash.
# What crashed: killed by a signal, or stopped by its own assertion (70). Each time java is looked for anew: an update may
# have put another JDK in the place of the first, or be about to.
guard() {
    shift
    set +f
    told=no
    pause=0.1
    own=${QUORATE_ROOT:-}/run/cluster/$name.warden   # the name that 0.1.0 gave this pid file
    trap 'told=yes; kill -TERM $!' TERM
    exec 2>/dev/null                    # the pipe has no reader soon, and a shell that reports "Killed" there would die
    while [ $told = no ]; do
        until find_java; do
            sleep 1 &
            wait $! || :
            [ $told = no ] || break 2
        done
        [ $told = no ] || break
        "$java" "$@" 2>&3 &
        child=$!
        [ $told = no ] || kill -TERM $child     # the signal came before there was a daemon to pass it to
        status=0
        wait $child || status=$?
        # A signal to us ends the wait; the daemon may still need its time.
        while kill -0 $child; do
            status=0
            wait $child || status=$?
        done
        if [ "$name" = cmand ]; then
            (exec "$lib/reset-timer" 3>&- 4<&- 5<&-) &      # ends at once unless the watchdog is armed
            # Not after a clean end, nor if another cmand runs. The caller reads the pipe until it is closed.
            case $told$status in yes* | no0 | no3) break ;; esac
            (exec "$lib/rejoin" 3>&- 4<&- 5<&-) &
            break
        fi
        # 255 is no signal: qdiskd refuses to start with it.
        if [ $status -lt 128 ] && [ $status != 70 ] || [ $status = 255 ]; then
            break
        fi
        echo $$ > "$own"                # so that nobody takes the daemon for stopped meanwhile
        timeout 1 logger -t "$name" "exited with status $status; restarting it"     # syslog may hang
        exec 3>/dev/null                # nobody waits for the next one's word; but 3 must be open, it will write there
        sleep $pause
        pause=1                         # the second time it is no accident
    done
    read -r supervisor < "$own"
    [ "$supervisor" != $$ ] || rm -f "$own"
    exit $status
}
