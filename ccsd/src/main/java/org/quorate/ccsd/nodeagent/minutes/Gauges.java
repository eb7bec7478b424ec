package org.quorate.ccsd.nodeagent.minutes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FileInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.Trace;
import org.quorate.system.Paths;

/** Reads the kernel's figures of this machine. A figure that a kernel lacks is 0. One thread uses it. */
final class Gauges {
    /** The times of the first line of proc_stat(5), up to the stolen one. Those of guests are in the first already. */
    private static final int TIMES = 8;
    private static final int MOST_BYTES = 16 * 1024;

    private final Paths paths;
    private final byte[] buffer = new byte[MOST_BYTES];
    /** The counters at the last reading; negative before the first. */
    private long allTicks = -1;
    private long stolenTicks;
    private long oomKills = -1;

    Gauges(Paths paths) {
        this.paths = paths;
    }

    /** The strain since the last call. The pressures are the kernel's averages over 10 s. */
    Strain strain() {
        long kills = number(read("proc/vmstat", MOST_BYTES), "\noom_kill ");
        long newKills = oomKills < 0 ? 0 : kills - oomKills;
        oomKills = kills;
        return new Strain(stolen(), pressure("cpu"), pressure("memory"), pressure("io"),
                Math.clamp(newKills, 0, Integer.MAX_VALUE));
    }

    /** The event that says so, if the kernel keeps no pressures. RHEL's does not unless it is booted with psi=1. */
    Optional<Noticed> missing() {
        return Optional.of(new Noticed(Trace.GAUGE_MISSING, 0, false, List.of("/proc/pressure"), ""))
                .filter(_ -> read("proc/pressure/memory", 1).isEmpty());
    }

    /** An interface that is down has no readable carrier, and one that is gone has no file. */
    boolean hasCarrier(String link) {
        return link.isEmpty() || read("sys/class/net/" + link + "/carrier", 1).equals("1")
                || !paths.at("sys/class/net").toFile().exists();
    }

    private int stolen() {
        String[] times = read("proc/stat", 256).split("\\s+", TIMES + 2);
        if (times.length <= TIMES) {
            return 0;
        }
        long all = 0;
        for (int at = 1; at <= TIMES; at++) {
            all += number(times[at], "");
        }
        long stolen = number(times[TIMES], "");
        long share = allTicks < 0 || all <= allTicks ? 0 : 100 * (stolen - stolenTicks) / (all - allTicks);
        allTicks = all;
        stolenTicks = stolen;
        return Math.clamp(share, 0, 100);
    }

    private int pressure(String resource) {
        return Math.clamp(number(read("proc/pressure/" + resource, 32), "some avg10="), 0, 100);
    }

    /** The whole number behind a label. */
    private static long number(String text, String label) {
        int found = text.indexOf(label);
        long number = 0;
        for (int at = found + label.length(); found >= 0 && at < text.length() && Character.isDigit(text.charAt(at));
                at++) {
            number = 10 * number + text.charAt(at) - '0';
        }
        return number;
    }

    private String read(String file, int most) {
        try (var in = new FileInputStream(paths.at(file).toFile())) {
            return new String(buffer, 0, in.readNBytes(buffer, 0, most), ISO_8859_1);
        } catch (IOException absent) {
            return "";
        }
    }
}
