package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.margin.Margin;
import org.quorate.margin.MembershipLimits;
import org.quorate.margin.Peak;
import org.quorate.margin.Timed;
import org.quorate.wire.Cbor;

/** A pair whose records have a month of heartbeats without trouble. */
@Tag("installed")
@Tag("nightly")
@Tag("part-predictions")
class QuietMonthTest extends OneCluster {
    private static final long TOKEN_MILLIS = 10_000;
    private static final long BEAT_MILLIS = 1000;

    /** Format 1 of {@code ccsd.margins}. */
    record Stored(int format, String cluster, List<Margin> margins) {}

    QuietMonthTest() {
        super(Layout.TWO, "quiet-month");
    }

    @Override
    void prepare(Path disk) throws IOException {
        var days = IntStream.range(-Margin.DAYS, 0).mapToObj(day -> Instant.now().plus(Duration.ofDays(day)))
                .map(at -> new Peak(at.toEpochMilli(), BEAT_MILLIS + 100, TOKEN_MILLIS, BEAT_MILLIS, "")).toList();
        var margins = Stream.of("node1", "node2").map(node -> new Margin(Timed.ofNode(Timed.Kind.SILENCE, node),
                MembershipLimits.ofToken(TOKEN_MILLIS), days)).toList();
        Files.write(Files.createDirectories(disk.resolve("var/lib/cluster")).resolve("ccsd.margins"),
                Cbor.write(new Stored(1, "ordinary", margins)));
    }

    @Test
    void theVerboseCheckProposesATokenTimeoutWhoseCommandWorks() {
        var node = cluster.nodes().getFirst();
        assertThat(sh(node, "quorate check -t 20")).doesNotContain("would have held");

        String report = sh(node, "quorate check -v -t 20").replaceAll("\\s+", " ");

        var proposal = Pattern.compile("would have held .*? run (quorate config set totem (token=[3-9]000))")
                .matcher(report);
        assertThat(proposal.find()).as(report).isTrue();
        sh(node, proposal.group(1));
        assertThat(sh(cluster.nodes().getLast(), "quorate config show").replace("\"", "")).contains(proposal.group(2));
    }
}
