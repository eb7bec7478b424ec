# shellcheck shell=sh disable=SC1007
# The training run: uses each program once, on a node where nothing is started yet, and writes the start-up caches.
# A step that fails still contributes the classes that it loaded.
QUORATE_TRAINING=/var/training
export QUORATE_TRAINING
mkdir -p $QUORATE_TRAINING
quietly() { timeout 180 "$@" </dev/null || echo "training: $*: status $?"; }

# make_cache FILE COMMAND...: the list "finished" names the caches that were written completely.
make_cache() {
    cache=$1
    shift
    if timeout 180 "$@" </dev/null && [ -s "$cache" ]; then
        echo "$cache" >> finished
    else
        echo "training: $cache was not made"
        rm -f "$cache"
    fi
}

play() {
    for s in ccsd cman fenced rgmanager; do quietly /etc/init.d/$s start; done
    quietly ccs_tool status
    quietly cman_tool status
    quietly cman_tool nodes
    quietly cman_tool services
    quietly fence_tool ls
    quietly dlm_tool ls
    quietly group_tool ls
    quietly clustat
    quietly clustat -x
    quietly clusvcadm -d training
    quietly clusvcadm -e training
    quietly clusvcadm -d training
    # With -F, rgmanager chooses a node and starts the service as it does for another node.
    quietly clusvcadm -e training -F
    quietly clusvcadm -r training
    quietly ccs_tool update /etc/cluster/cluster.conf
}

stop() {
    for s in rgmanager fenced cman ccsd; do quietly /etc/init.d/$s stop; done
}

ccs_tool help
# mkqdisk is rarely run, so its classes stay out of the cache; below another root it searches no devices.
truncate -s 1M /var/training/qdisk
echo y | QUORATE_TRAINING= QUORATE_ROOT=/var/training mkqdisk -c /var/training/qdisk -l training
play
timeout 2 /usr/lib/quorate/web 80
quietly /usr/share/quorate/fence/fence_bladecenter -o metadata

# The names of all classes that commands have loaded from files, less those that are made while running.
cat $QUORATE_TRAINING/*.classes | sed -n 's/^.*\] \([^ ]*\) source: .*/\1/p' |
    grep -v -e '\$\$Lambda' -e 'LambdaForm' -e '0x' -e '/' -e '\$Proxy' | sort -u > $QUORATE_TRAINING/tools.list

# The commands' caches, while there are daemons to ask: they also remember how the code that runs here was linked.
cd /var/training || exit
# train CACHE PROGRAM [ARGUMENT...]
train() {
    output=$1 program=$2
    shift 2
    rm -rf /run/cluster/ccs_test        # so that its first descriptor is 0
    make_cache "$output" env QUORATE_TRAINING= "QUORATE_CACHE_OUTPUT=$output" "/usr/lib/quorate/$program" "$@"
}
train tools.aot train-commands tools.list status config
train status.aot train-commands /dev/null status
train config.aot train-commands /dev/null config
train what-if.aot train-what-if

stop

# The classes that most daemons load go into one archive, whose read-only pages they share. The rest goes into a layer
# for each daemon: Java writes to every class that it loads, so classes of others on the same page would be copied too.
# A daemon's own command line makes the archive, which must be used with the options it was made with.
for list in *.seen; do
    grep -v -e '^#' -e 'source:' "$list" | sed 's/ id: [0-9]*$//' | awk '!seen[$0]++'
done | awk '++seen[$0] == (/^@lambda-form-invoker/ ? 1 : 4)' > daemons.list
make_cache daemons.jsa env QUORATE_TRAINING= \
    QUORATE_JAVA_OPTS="-Xshare:dump -XX:SharedClassListFile=daemons.list -XX:SharedArchiveFile=daemons.jsa" cmand -f

# Now that this archive exists, each daemon writes its layer when it exits, after it has removed its pid file.
quietly /etc/init.d/ricci start
play
daemons=$(cd /run/cluster && grep -H . *.pid)
quietly /etc/init.d/ricci stop
stop
for daemon in $daemons; do make_cache "${daemon%.pid:*}.jsa" tail --pid "${daemon#*:}" -s 0.1 -f /dev/null; done
