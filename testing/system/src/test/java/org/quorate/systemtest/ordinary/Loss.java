package org.quorate.systemtest.ordinary;

import java.util.function.BiConsumer;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Links;

/** The faults that cost a node, each with the cause that {@code quorate node why} must name. */
enum Loss {
    POWER_CUT("power-lost", (victim, _) -> victim.powerOff()),
    /** The test cuts the power of the other nodes at the same moment. */
    BLACKOUT("all-down", (victim, _) -> victim.powerOff()),
    /** All programs stand still, and the kernel runs. */
    FREEZE("paused", (victim, _) -> victim.run("sh", "-c", Loss.STOP_ALL).text()),
    /** The kernel is silent too. */
    VM_PAUSE("paused", (victim, _) -> victim.run("sh", "-c", Loss.STOP_KERNEL).text()),
    /** The nodes share a kernel, so this is a silent one, and the file that systemd-pstore would leave. */
    PANIC("kernel-failed", (victim, _) -> victim.run("sh", "-c", """
            folder=/var/lib/systemd/pstore/$(date +%s)/001; mkdir -p $folder
            printf 'Panic#1 Part1\\n<0>[ 71.2] Kernel panic - not syncing: Fatal exception\\n' > $folder/dmesg-efi-1
            """ + Loss.STOP_KERNEL).text()),
    SWITCH_FAILS("cut-off", (victim, _) -> victim.links(Links.NONE)),
    UNPLUGGED("cut-off", (victim, _) -> victim.links(Links.UNPLUGGED)),
    MUTE("cut-off", (victim, _) -> victim.links(Links.IN)),
    DEAF("cut-off", (victim, _) -> victim.links(Links.OUT)),
    /** Its ccsd stays reachable. */
    FIREWALL("cut-off", (victim, _) -> victim.run("nft", """
            table ip cut { chain in { type filter hook input priority 0; udp dport 5405 drop; };
                chain out { type filter hook output priority 0; udp dport 5405 drop; }; }""").text()),
    CMAND_KILLED("daemon-failed", (victim, _) -> victim.signal("cmand", "KILL")),
    DLMD_KILLED("daemon-failed", (victim, _) -> victim.signal("dlmd", "KILL")),
    CMAND_HANGS("daemon-failed", (victim, _) -> victim.signal("cmand", "STOP")),
    QDISKD_HANGS("daemon-failed", (victim, _) -> victim.signal("qdiskd", "STOP")),
    STORAGE_HANGS("storage-lost", (victim, _) -> victim.signal("san", "STOP")),
    /** A service may have a node fenced only once an hour, so each such fault uses one up. */
    STOP_FAILS("stop-failed", (victim, _) -> victim.run("sh", "-ec", """
            echo >> /srv/shared/fragile; service=fragile$(wc -l < /srv/shared/fragile)
            clusvcadm -e $service; : > /run/$service.broken""").text()),
    FENCE_NODE("ordered", (victim, other) -> other.run("fence_node", "node" + victim.number()).text()),
    KILL_ORDER("ordered", (victim, other) -> other.run("cman_tool", "kill", "-n", "node" + victim.number()).text());

    /** The node has its own {@code /proc}, so these are its processes alone. */
    private static final String STOP_ALL =
            "kill -STOP $(cd /proc; ls -d [0-9]* | grep -vx -e 1 -e $$) 2> /dev/null; true";
    private static final String STOP_KERNEL = STOP_ALL + "; ip link set bond1 down; ip link set bond0 down";

    private final String cause;
    private final BiConsumer<Blade, Blade> injection;

    Loss(String cause, BiConsumer<Blade, Blade> injection) {
        this.cause = cause;
        this.injection = injection;
    }

    String cause() {
        return cause;
    }

    void inject(Blade victim, Blade other) {
        injection.accept(victim, other);
    }

    /** Whether it surely costs the victim, and no other node. In a pair, either may lose a split. */
    boolean fits(Layout layout) {
        return switch (this) {
            case QDISKD_HANGS, STORAGE_HANGS -> layout == Layout.DISK;
            case SWITCH_FAILS, UNPLUGGED, MUTE, DEAF, FIREWALL -> layout == Layout.THREE;
            default -> true;
        };
    }
}
