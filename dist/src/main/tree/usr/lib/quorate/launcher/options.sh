# shellcheck shell=sh disable=SC2034,SC2154
# Part of the launcher: Java's options and start-up caches. Reads name and files.

# Java would warn on standard output, which belongs to whoever reads it, and at each start about the caches of another
# JDK. Its usual way to start a process needs a helper program that an update of the JDK removes; a fork needs none.
options='-Xlog:disable -Xlog:all=warning,aot*=off,cds*=off:stderr -Djdk.lang.Process.launchMechanism=FORK
    --enable-native-access=ALL-UNNAMED -ea:org.quorate...'
# Several JVMs run on each node, so each must be small. They share the pages of a cache that is not relocated.
options="$options -XX:+UseSerialGC -XX:-UsePerfData -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0"
# Naming these providers saves searching every jar for them.
options="$options -Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.EPollSelectorProvider
    -Djavax.xml.stream.XMLInputFactory=com.ctc.wstx.stax.WstxInputFactory"
export MALLOC_ARENA_MAX=1
# Names in cluster.conf may have any letters, and Java can pass an agent only those that the locale has.
export LC_ALL=C.UTF-8

# command_options ARGUMENT...: adds to options, and sets cache to one more option or to nothing.
command_options() {
    # A command ends before compiling, or generating code for reflection, pays off. Java would store machine code in a
    # cache, and load it without checking that this CPU can run it.
    options="$options -Xms8m -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=10
        -Djdk.reflect.useNativeAccessorOnly=true -XX:+UseCompactObjectHeaders
        -XX:+IgnoreUnrecognizedVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching -XX:-AOTReplayTraining"
    # These run long enough to gain from compiling.
    case "$name $*" in
        # The assertions of the cores guard real services, and cost a tenth of a prediction.
        what-if*) options="$options -XX:CompileThresholdScaling=1 -Xms96m -da:org.quorate..." ;;
        ccs_config_validate* | 'ccs_tool update'* | 'quorate history'* | 'quorate node why'*)
            options="$options -XX:CompileThresholdScaling=1" ;;
    esac
    # Java loads all classes of a cache, so commands that only talk to a daemon have smaller ones.
    case "$name $*" in
        clustat* | clusvcadm* | group_tool* | dlm_tool* | 'fence_tool ls'* | 'fence_tool dump' | 'ccs_tool status' | \
            'ccs_tool history'* | 'cman_tool status'* | 'cman_tool nodes'* | 'cman_tool services'* | \
            'cman_tool version' | 'cman_tool wait'* | 'cman_tool expected'* | 'cman_tool votes'*)
            file=$files/aot/status.aot ;;
        ccs_test* | ccs_config_dump* | 'ccs_tool query'* | 'ccs_tool ls'*) file=$files/aot/config.aot ;;
        what-if*) file=$files/aot/what-if.aot ;;
        *) file=$files/aot/tools.aot ;;
    esac
    cache=
    # The programs that a training starts inherit its environment, and must not write the same file.
    if [ "${name%%-*}" = train ] && [ -n "${QUORATE_CACHE_OUTPUT:-}" ]; then
        cache=-XX:AOTCacheOutput=$QUORATE_CACHE_OUTPUT
    elif [ -n "${QUORATE_TRAINING:-}" ]; then
        cache=-Xlog:class+load:file=$QUORATE_TRAINING/$name.$$.classes
    elif cache_is_intact "$file"; then
        cache=-XX:AOTCache=$file
    fi
}

# Adds to options, and sets cache to one more option or to nothing.
daemon_options() {
    # Compact object headers would align each class of the archives to 1 KiB, which costs more than a small heap gains.
    options="$options -Xms4m -XX:StringTableSize=4096 -XX:+UnlockExperimentalVMOptions -XX:SymbolTableSize=4096
        -XX:TrimNativeHeapInterval=10000 -XX:+CrashOnOutOfMemoryError -XX:ErrorFile=/var/log/cluster/$name-crash.log"
    # What agents start gets the system's limit of open files, not the highest one, which Java would set.
    case $name in ccsd | cmand | dlmd) ;; *) options="$options -XX:-MaxFDLimit" ;; esac
    add_compiler_options
    add_heap_options
    cache=
    if [ -z "${QUORATE_TRAINING:-}" ]; then
        ! cache_is_intact "$files/aot/daemons.jsa" || use_archive "$files/aot/daemons.jsa" "$files/aot/$name.jsa"
    elif [ -r "$QUORATE_TRAINING/daemons.jsa" ]; then
        use_archive "$QUORATE_TRAINING/daemons.jsa"
        options="$options -XX:ArchiveClassesAtExit=$QUORATE_TRAINING/$name.jsa"
    else
        cache=-XX:DumpLoadedClassList=$QUORATE_TRAINING/$name.seen
    fi
}

add_compiler_options() {
    options="$options -XX:CompileCommand=quiet"
    # These load and generate classes, which happens mostly at the start.
    compile_late java.util.jar java.util.zip jdk.internal.classfile jdk.internal.constant jdk.internal.jimage sun.invoke
    if [ "$name" = dlmd ]; then
        # These read cluster.conf and write the log. dlmd's first compiler adds counters, which triple the code.
        compile_late org.quorate.config org.quorate.daemon org.quorate.system com.ctc.wstx ch.qos.logback java.net \
            java.lang.foreign jdk.internal.foreign sun.nio.fs
        # Only heavy lock traffic reaches the thresholds of tier 4, so an idle dlmd pays little for the optimizing
        # compiler. A small code cache would trigger full collections. Recovery's loops run once, so they are compiled
        # early. Each lock changes an old object, and small cards make that cheaper to collect.
        options="$options -XX:ReservedCodeCacheSize=192m -XX:CICompilerCount=2 -XX:Tier3InvocationThreshold=400
            -XX:Tier3MinInvocationThreshold=200 -XX:Tier3CompileThreshold=4000 -XX:Tier4InvocationThreshold=40000
            -XX:Tier4MinInvocationThreshold=10000 -XX:Tier4CompileThreshold=300000 -XX:Tier4BackEdgeThreshold=200000
            -XX:Tier3BackEdgeThreshold=5000 -XX:MaxNewSize=12m -XX:GCCardSizeInBytes=128"
        return
    fi
    # The others sleep most of the time. The optimizing compiler would still be at work when a failover is over.
    # Without it, the code that Java generates for reflection gains little, and takes a megabyte.
    options="$options -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=24m -Djdk.reflect.useNativeAccessorOnly=true"
    # Most of their code runs only at the start, and is not worth the time and memory to compile it.
    [ "$name" = luci ] || options="$options -XX:CompileThresholdScaling=5"
    # These would then interpret what they do once for each service, even with a thousand of them.
    case $name in
        ccsd | rgmanager) options="$options -XX:CompileCommand=CompileThresholdScaling,org.quorate.*::*,0.2" ;;
    esac
}

# compile_late PACKAGE...: their methods need ten times the calls to be compiled, because compiled code stays in memory.
compile_late() {
    for package; do
        options="$options -XX:CompileCommand=CompileThresholdScaling,$package.*::*,10.0"
    done
}

# Java collects old garbage only when the heap is at its limit. So a daemon asks for that whenever its heap has grown by
# some factor, and then returns the memory. dlmd and luci choose the moment themselves. A collection resizes the young
# generation by NewRatio; most of dlmd's objects die at once, so a small one is enough.
add_heap_options() {
    options="$options -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=25 -XX:-ShrinkHeapInSteps"
    case $name in
        dlmd) options="$options -XX:NewRatio=4 -XX:MaxHeapFreeRatio=15" ;;
        luci) options="$options -XX:MaxNewSize=16m" ;;
        *) options="$options -Dquorate.heap.growth=1.25" ;;
    esac
}

# use_archive BASE [LAYER]: a layer records the path of its base, so that path must not depend on where the tree is.
use_archive() {
    exec 5< "$1"
    cache=-XX:SharedArchiveFile=/proc/self/fd/5
    ! cache_is_intact "${2:-}" || cache=$cache:$2
}
