package org.quorate.systemtest.vm;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.systemtest.kit.Violations;

/** Programs on the nodes that append records to one file on GFS2 under a POSIX lock, and acknowledge them. */
final class Appender {
    private static final String PROGRAM = """
            until mountpoint -q /srv/files; do sleep 2; done
            exec python3 -uc '
            import fcntl, itertools, os, sys, time
            log = os.open("/srv/files/records", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
            for number in itertools.count():
                fcntl.lockf(log, fcntl.LOCK_EX)
                os.write(log, f"{sys.argv[1]} {number}\\n".encode())
                os.fsync(log)
                fcntl.lockf(log, fcntl.LOCK_UN)
                print(sys.argv[1], number)
                time.sleep(1)
            '""";

    private final VirtualSite site;
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private int programs;

    Appender(VirtualSite site) {
        this.site = site;
    }

    /** Starts one on a node, which begins when the node has its mount, and ends with that mount. */
    void startOn(int node) throws IOException {
        var records = site.begin("ssh", Integer.toString(node), PROGRAM + " node" + node + "." + ++programs)
                .inputReader().lines();
        Thread.ofPlatform().daemon().start(() -> records.forEach(acknowledged::add));
        awaitMoreFrom(node);
    }

    /** Waits for a few records that a node begins after this call. */
    void awaitMoreFrom(int node) {
        long before = countOf(node);
        site.await("node" + node + " writes", () -> countOf(node) > before + 2);
    }

    private long countOf(int node) {
        return acknowledged.stream().filter(record -> record.startsWith("node" + node)).count();
    }

    void assertNothingLost(int reader) {
        var promised = List.copyOf(acknowledged);
        var found = site.sh(reader, "cat /srv/files/records").lines().toList();
        Violations.assertNone(promised.stream().filter(record -> !found.contains(record))
                .map(record -> "the record \"" + record + "\" is lost").toList());
    }
}
