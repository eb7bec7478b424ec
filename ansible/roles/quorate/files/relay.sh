# shellcheck shell=sh
# Runs a command of quorate whose steps on other machines go through Ansible. The class Relay describes the FIFOs.
#
#   relay.sh FOLDER start ARGUMENT...   starts the command
#   relay.sh FOLDER answer              passes the results of a step from standard input
#   relay.sh FOLDER end                 ends the command if it still runs, and prints its output
#
# The first two print the next step, or the command's exit status, as JSON.
set -eu
cd "$1"
action=$2
shift 2

case $action in
    start)
        mkfifo requests answers
        # The time limit ends the command of a play that was interrupted.
        QUORATE_RELAY=$PWD setsid timeout 3600 sh -c 'quorate "$@"; echo "{\"status\": $?}" > requests' sh "$@" \
            < /dev/null > output 2>&1 &
        echo $! > pid
        ;;
    answer) timeout 60 sh -c 'cat > answers' ;;
    end)
        pid=$(cat pid)
        [ "$(readlink "/proc/$pid/cwd")" != "$(pwd -P)" ] || kill "$pid" || :
        cat output
        exec rm -r "$PWD"
        ;;
esac
exec timeout 3600 cat requests
