package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Violations;

/** One update adds 1,000 services to three nodes, and another one tries to add far too many. */
@Tag("installed")
@Tag("alone")
@Tag("nightly")
@Tag("part-alone")
class ManyServicesTest {
    @TempDir
    private Path folder;

    @Test
    void allStartAndNobodyIsFenced() throws Exception {
        try (Trio trio = Trio.boot(folder)) {
            trio.settle();

            trio.update("</rm>", services(1000) + "</rm>");
            trio.await("the new services run", () -> trio.at(2, "clustat").out().lines()
                    .filter(line -> line.matches(" service:many\\d+ .* started *")).count() == 1000);

            trio.put(1, "/tmp/base.conf", trio.changed(1, "</rm>", "\nMORE\n</rm>"));
            var refused = trio.at(1, "sh", "-c", """
                    seq -f '<service name="more%g"/>' 5000 | sed -e '/^MORE$/{r /dev/stdin' -e 'd}' /tmp/base.conf \\
                        > /tmp/huge.conf && ccs_tool update /tmp/huge.conf""");

            assertThat(refused.status()).isNotZero();
            assertThat(refused.err()).containsOnlyOnce("services and VMs are more than the limit of 5000");
            assertThat(trio.switched()).as("nobody was fenced").isEmpty();
            Violations.assertNone(trio.counter().twice());
        }
    }

    private static String services(int count) {
        return IntStream.range(0, count).mapToObj("<service name=\"many%d\"/>\n"::formatted)
                .collect(Collectors.joining());
    }
}
