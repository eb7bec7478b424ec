package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.postgres.Holdings;
import org.quorate.postgres.core.archive.Archiver;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.time.Moment;

/** Node a is the primary, and b its replica. */
class OwnHoldingsTest {
    private static Holdings of(String self, List<Upkeep.Slot> slots) {
        var nodes = List.of("a", "b");
        var view = new ClusterView(self, true, nodes, nodes, PrimaryRecord.parse("1 7 17 5432 1 1 a b").orElseThrow(),
                List.of(new ClusterView.Value("a", Attribute.HOLDINGS, "1 sole= copied=s unlogged="),
                        new ClusterView.Value("a", Attribute.SLOTS, "quorate_a:0 =s")));
        var upkeep = new Upkeep(slots, true, new TreeMap<>(), "", List.of(), false, true, false, Archiver.OFF);
        var server = new Server(self.equals("a") ? Server.Phase.PRIMARY : Server.Phase.STANDBY, true, false, 5432,
                Wiring.DETACHED, Server.Helpers.NONE, Server.Checkpoints.NONE,
                Optional.of(new Session(0, Standbys.NONE, List.of(), Session.Replay.NONE, Optional.of(upkeep))));
        return OwnHoldings.of(new Round(new Options("", "", Options.Synchronous.ON, Duration.ZERO, List.of(), List.of(),
                0, Duration.ZERO), new Call(Call.Action.STATUS, "", 2, Moment.START), new Facts(Optional.of(view),
                Data.of(Data.Content.DATABASE, List.of()), server, Job.NONE, Optional.empty()), Moment.START))
                .orElseThrow();
    }

    @ParameterizedTest(name = "{6}")
    @CsvSource(delimiter = '|', textBlock = """
        # node | slot | kind     | keeps from | lost  | list   | because
        a | s         | LOGICAL  | 9          | false | sole   | PostgreSQL copies only slots with failover
        a | s         | LOGICAL  | 9          | true  | none   | it is useless already
        a | s         | FAILOVER | 9          | false | copied | PostgreSQL copies it
        a | s         | SYNCED   | 9          | false | copied | it has come through a failover before
        a | s         | PHYSICAL | 9          | false | copied | the cluster copies it
        a | s         | PHYSICAL | 0          | false | copied | its copy keeps no WAL either
        a | quorate_b | PHYSICAL | 0          | false | none   | the next primary makes its own
        b | s         | SYNCED   | 9          | false | copied | it is a copy
        b | s         | SYNCED   | 9          | true  | none   | the copy is invalid
        b | s         | PHYSICAL | 9          | false | copied | the cluster has made the copy
        b | s         | PHYSICAL | 0          | false | copied | the original keeps no WAL either
        b | s         | FAILOVER | 9          | false | none   | it is left from when b was the primary
        b | mine      | PHYSICAL | 9          | false | none   | somebody has created it on the replica
        """)
    void sortsASlot(String node, String name, Upkeep.Kind kind, long restart, boolean lost, String list, String why) {
        assertThat(of(node, List.of(new Upkeep.Slot(name, kind, false, restart, lost)))).as(why).isEqualTo(new Holdings(
                list.equals("sole") ? List.of(name) : List.of(), list.equals("copied") ? List.of(name) : List.of(),
                List.of()));
    }

    @Test
    void physicalSlotsBeyondThePublishedListAreNotCopied() {
        var holdings = of("a", IntStream.range(0, 20)
                .mapToObj(number -> new Upkeep.Slot("%063d".formatted(number), Upkeep.Kind.PHYSICAL, true, 9, false))
                .toList());

        assertThat(List.of(holdings.copied().size(), holdings.sole().size())).containsExactly(13, 7);
    }
}
