package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.archive.Archiver;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

class SlotsTest {
    private static final long STEP = 1 << 24;

    /** The replica b has replayed 5 steps, and has at most one slot, which is called s. */
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # the primary's list  | s on b            | s was the primary's | steps | because
        quorate_a:0           | -                 | false | -         | the primary has no slot to copy
        quorate_a:0 s:3       | -                 | false | create    | a physical slot is copied
        quorate_a:0 s:3       | PHYSICAL 1        | true  | advance 3 | the copy follows the original
        quorate_a:0 s:9       | PHYSICAL 1        | true  | advance 5 | but not beyond the replay
        quorate_a:0 s:3       | PHYSICAL 4        | true  | -         | no slot goes back
        quorate_a:0 s:3       | PHYSICAL 1 active | true  | -         | a slot in use is left to its user
        quorate_a:0 s:3       | PHYSICAL 0 lost   | true  | drop      | an invalid copy is made anew
        quorate_a:0 =s        | -                 | false | unused    | the copy of an unused slot keeps no WAL
        quorate_a:0 =s        | PHYSICAL 0        | true  | -         | that copy stays
        quorate_a:0 s:3       | PHYSICAL 0        | true  | drop      | it is made anew once the original is used
        quorate_a:0 =s        | PHYSICAL 1        | true  | -         | a consumer may have used the copy
        quorate_a:0           | PHYSICAL 1        | true  | drop      | the primary no longer has it
        quorate_a:0           | PHYSICAL 1        | false | -         | it was created on the replica
        quorate_a:0           | LOGICAL 1         | true  | drop      | it is left from being the primary
        quorate_a:0           | LOGICAL 1         | false | -         | it decodes on the replica
        quorate_a:0 +failover | FAILOVER 1        | true  | drop      | it would be in the way of the copy
        quorate_a:0 +failover | SYNCED 1          | true  | -         | PostgreSQL keeps it up to date
        quorate_a:0           | SYNCED 1          | true  | -         | only PostgreSQL can drop it
        ''                    | PHYSICAL 1        | true  | -         | the primary has not said what it has
        """)
    void aReplicaKeepsTheSlotsOfThePrimary(String list, String slot, boolean known, String steps, String because) {
        var words = slot.split(" ");
        var slots = new ArrayList<>(List.of(new Upkeep.Slot("quorate_a", Upkeep.Kind.PHYSICAL, false, 1, false)));
        if (words.length > 1) {
            slots.add(new Upkeep.Slot("s", Upkeep.Kind.valueOf(words[0]), slot.endsWith("active"),
                    Long.parseLong(words[1]) * STEP, slot.endsWith("lost")));
        }
        var round = round(list, known ? List.of("s") : List.of());

        Slots.tendReplica(round, new Upkeep(slots, true, new TreeMap<>(), "", List.of(), false, true, false,
                Archiver.OFF));

        assertThat(round.steps().stream().flatMap(SlotsTest::words).findAny().orElse("-")).isEqualTo(steps);
    }

    private static Stream<String> words(Step step) {
        return switch (step) {
            case Step.CreateSlot create -> Stream.of(create.keepsWal() ? "create" : "unused");
            case Step.DropSlot _ -> Stream.of("drop");
            case Step.AdvanceSlot advance -> Stream.of("advance " + advance.position() / STEP);
            default -> Stream.empty();
        };
    }

    private static Round round(String list, List<String> known) {
        var nodes = List.of("a", "b");
        var view = new ClusterView("b", true, nodes, nodes, PrimaryRecord.parse("1 7 17 5432 1 1 a b").orElseThrow(),
                List.of(new ClusterView.Value("a", Attribute.SLOTS, list)));
        var data = new Data(Data.Content.DATABASE, Control.NONE, Optional.empty(), List.of(), 1, new TreeMap<>(),
                0, known);
        var server = new Server(Server.Phase.STANDBY, true, false, 5432, Wiring.DETACHED,
                new Server.Helpers(Server.Receiver.STREAMING, 0, 5 * STEP), Server.Checkpoints.NONE, Optional.empty());
        return new Round(new Options("", "", Options.Synchronous.ON, Duration.ZERO, List.of(), List.of(), 0,
                        Duration.ZERO),
                new Call(Call.Action.STATUS, "", 2, Moment.START),
                new Facts(Optional.of(view), data, server, Job.NONE, Optional.empty()), Moment.START);
    }
}
