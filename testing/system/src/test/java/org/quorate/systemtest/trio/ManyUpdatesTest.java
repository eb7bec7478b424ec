package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Violations;

/** A script updates cluster.conf as fast as it can, on three nodes with more than 100 services. */
@Tag("installed")
@Tag("alone")
@Tag("nightly")
@Tag("part-alone")
class ManyUpdatesTest {
    private static final int UPDATES = 51;

    @TempDir
    private Path folder;
    private final AtomicInteger updates = new AtomicInteger();
    private final AtomicBoolean moved = new AtomicBoolean();

    @Test
    void relocationsEndWhileTheUpdatesGoOn() throws Exception {
        try (Trio trio = Trio.boot(folder)) {
            trio.settle();
            trio.update("</rm>", IntStream.range(0, 100).mapToObj("<service name=\"idle%d\"/>\n"::formatted)
                    .collect(Collectors.joining()) + "</rm>");
            trio.await("the new services run", () -> trio.state("service:idle99").startsWith("started"));
            var updating = CompletableFuture.runAsync(() -> {
                while (!moved.get() || updates.get() < UPDATES) {
                    trio.update("</rm>", "</rm>");
                    updates.incrementAndGet();
                }
            });
            try {
                trio.await("the updates have begun", () -> updates.get() > 1);
                for (int target : new int[] {2, 1, 3}) {
                    trio.clusvcadm(2, "-r", "mail", "-m", "amcluster" + target).text();
                    trio.awaitOn(target, "work:mail");
                }
            } finally {
                moved.set(true);
                updating.join();
                trio.report(Path.of("target", "many-updates"));
            }

            assertThat(trio.switched()).as("nobody was fenced").isEmpty();
            Violations.assertNone(trio.counter().twice());
        }
    }
}
