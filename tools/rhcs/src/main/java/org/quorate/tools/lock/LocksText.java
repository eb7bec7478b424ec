package org.quorate.tools.lock;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.api.dlm.DlmReply.LockLine;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.tools.cli.Printf;

/**
 * The output of {@code dlm_tool lockdump} and {@code lockdebug}.
 *
 * @param self id of this node
 */
public record LocksText(int self) {
    private static final String NO_REMOTE = " ".repeat(20);
    private static final String NO_WAIT = " ".repeat(8);

    /** A line for each lock. */
    public String dump(List<LockLine> locks) {
        return locks.stream().map(lock -> {
            String place = lock.holder() == self ? "master " + (lock.master() == self ? 0 : lock.master())
                    : "MSTCPY " + lock.holder();
            return Printf.format("id %08x gr %s rq %s pid %d %s \"%s\"%n", lock.id(), lock.granted(),
                    lock.requested(), lock.pid(), place, lock.resource().text());
        }).collect(Collectors.joining());
    }

    /** The queues of each resource. */
    public String debug(List<LockLine> locks, boolean wide, boolean verbose) {
        var resources = locks.stream().collect(Collectors.groupingBy(LockLine::resource, TreeMap::new,
                Collectors.toList()));
        var text = new StringBuilder();
        Function<LockLine, String> line = lock -> line(lock) + (verbose ? (wide ? " " : "\n") + details(lock) : "");
        resources.forEach((resource, all) -> {
            int master = all.getFirst().master();
            text.append(Printf.format("%nResource len %2d %s%n%-16s%n", resource.name().length(),
                    label(resource), master == self ? "Master" : master == 0 ? "Lookup" : "Local " + master));
            text.append(value(Collections.max(all, Comparator.comparingLong(LockLine::sequence)), wide));
            queue(text, "Granted", all, line, lock -> lock.requested() == LockMode.IV);
            queue(text, "Convert", all, line,
                    lock -> lock.requested() != LockMode.IV && lock.granted() != LockMode.IV);
            queue(text, "Waiting", all, line,
                    lock -> lock.requested() != LockMode.IV && lock.granted() == LockMode.IV);
        });
        return text.toString();
    }

    private static String label(LockResource resource) {
        return resource.text().chars().noneMatch(c -> Character.isISOControl(c) || c == '\ufffd')
                ? " \"" + resource.text() + "\""
                : "hex " + HexFormat.of().formatHex(resource.name().getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String value(LockLine lock, boolean wide) {
        int half = lock.value().length() / 2;
        return half == 0 ? "" : "LVB len " + ValueBlock.BYTES + " seq " + lock.sequence() + "\n"
                + lock.value().substring(0, half) + (wide ? "" : "\n") + lock.value().substring(half) + "\n";
    }

    /** The totals of {@code lockdebug -s}. */
    public String summary(List<LockLine> locks) {
        long granted = locks.stream().filter(lock -> lock.requested() == LockMode.IV).count();
        long waiting = locks.stream().filter(lock -> lock.granted() == LockMode.IV && lock.requested() != LockMode.IV)
                .count();
        return Printf.format("%nresources %d locks %d granted %d convert %d waiting %d orphans %d%n",
                locks.stream().map(LockLine::resource).distinct().count(), locks.size(), granted,
                locks.size() - granted - waiting, waiting, locks.stream().filter(LockLine::orphan).count());
    }

    private static void queue(StringBuilder text, String name, List<LockLine> all, Function<LockLine, String> line,
            Predicate<LockLine> isIn) {
        var locks = all.stream().filter(isIn).toList();
        if (locks.isEmpty()) {
            return;
        }
        text.append(name).append('\n');
        locks.forEach(lock -> text.append(line.apply(lock)).append('\n'));
    }

    private String line(LockLine lock) {
        String remote = lock.holder() != self ? remote("Remote", lock.holder(), lock.id())
                : lock.master() == self || lock.master() == 0 ? NO_REMOTE : remote("Master", lock.master(), 0);
        return Printf.format("%08x %s %s %s %s", lock.id(), lock.granted(),
                lock.requested() == LockMode.IV ? "    " : "(" + lock.requested() + ")", remote, NO_WAIT);
    }

    /** The other columns are the kernel's own records, which dlmd does not have. */
    private static String details(LockLine lock) {
        return Printf.format("time %016d flags %08x %08x bast 0 0", 0, lock.flags(), 0);
    }

    private static String remote(String word, int node, long id) {
        return Printf.format("%s: %3d %08x", word, node, id);
    }
}
