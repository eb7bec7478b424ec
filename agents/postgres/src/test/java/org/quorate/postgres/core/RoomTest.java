package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.archive.ArchiveRecord;
import org.quorate.postgres.core.archive.Archiver;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.Inventory;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** The primary a has one slot on a disk of 1000 MB. Its pg_wal takes as much as that slot holds, and c is down. */
class RoomTest {
    private static final long MB = 1 << 20;
    private static final long END = 10_000 * MB;

    @ParameterizedTest(name = "{8}")
    @CsvSource(delimiter = '|', textBlock = """
        # slot           | held | free | at b | bound | nodes | n | steps              | because
        quorate_c        | 300  | 300  | 900  | 400   | a b c | 3 | ''                 | half the room is allowed
        quorate_c        | 310  | 290  | 900  | 400   | a b c | 3 | give-up checkpoint | more is not
        quorate_c        | 100  | 500  | 190  | 400   | a b c | 3 | give-up checkpoint | a replica has less room
        quorate_c        | 30   | 10   | 900  | 32    | a b c | 3 | ''                 | it is not worth a clone
        quorate_c        | 1    | 599  | 900  | 400   | a b   | 2 | drop               | the domain excludes c
        quorate_c        | 1    | 599  | 900  | 400   | a b c | 2 | drop               | its node is a spare
        quorate_c        | 1    | 599  | 900  | 400   | ''    | 3 | ''                 | no nodes are named
        quorate__archive | 500  | 100  | 190  | 400   | a b c | 3 | checkpoint         | the archiver needs the WAL
        barman           | 390  | 210  | 190  | 400   | a b c | 3 | ''                 | only the bound ends it
        barman           | 420  | 180  | 900  | 400   | a b c | 3 | checkpoint         | which takes a checkpoint
        barman           | 100  | 200  | 900  | 400   | a b c | 3 | bound 200          | the bound follows the room
        barman           | 100  | 800  | 900  | 400   | a b c | 3 | bound 600          | and up
        """)
    void slotsStayWithinTheRoom(String slot, long held, long free, long roomOfB, long bound, String allowed,
            int instances, String steps, String because) {
        var round = round(slot, held, free, roomOfB, bound, new Call(Call.Action.STATUS, "", instances, Moment.START,
                Stream.of(allowed.split(" ")).filter(node -> !node.isEmpty()).toList()));

        Slots.tendPrimary(round, round.upkeep().orElseThrow());

        assertThat(round.steps().stream().flatMap(RoomTest::words).collect(Collectors.joining(" "))).as(because)
                .isEqualTo(steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        quorate_c | 100 | 300 | ''
        quorate_c | 110 | 290 | , and the slot quorate_c holds 110 MB of WAL; bring c back soon, or it will need a clone
        barman    | 40  | 190 | , and the slot barman holds 40 MB of WAL; let its consumer catch up, or drop it
        barman    | 1   | 190 | ; make room there
        quorate_a | 110 | 190 | ; make room there
        """)
    void littleRoomIsReportedWithTheSlotThatHoldsIt(String slot, long held, long free, String end) {
        var round = round(slot, held, free, 900, 400, new Call(Call.Action.STATUS, "", 3, Moment.START));

        assertThat(Trouble.ofTrials(round, true).stream().map(Trouble::text).collect(Collectors.joining()))
                .isEqualTo(end.isEmpty() ? "" : "/wal has " + free + " MB of 1000 MB free" + end);
    }

    private static Stream<String> words(Step step) {
        return switch (step) {
            case Step.GiveUpSlot _ -> Stream.of("give-up");
            case Step.DropSlot _ -> Stream.of("drop");
            case Step.Checkpoint _ -> Stream.of("checkpoint");
            case Step.BoundSlots(long bytes) -> Stream.of("bound " + bytes / MB);
            default -> Stream.empty();
        };
    }

    private static Round round(String slot, long held, long free, long roomOfB, long bound, Call call) {
        var view = new ClusterView("a", true, List.of("a", "b", "c"), List.of("a", "b"),
                new PrimaryRecord(1, "7", 15, 5432, 1, 1, "a", List.of("b")),
                List.of(new ClusterView.Value("a", Attribute.STATE, "1 primary"),
                        new ClusterView.Value("b", Attribute.STATE, "replica"),
                        new ClusterView.Value("b", Attribute.ROOM, Long.toString(roomOfB * MB))),
                new ArchiveRecord("7", 1, END - held * MB, 1, 0, 0));
        var disk = new Inventory.Part(Inventory.Kind.WAL, "/wal", Inventory.Condition.WHOLE, free * MB, 1000 * MB);
        var data = new Data(Data.Content.DATABASE, new Control("7", 15, Control.State.IN_PRODUCTION, 1, END - 16 * MB,
                0), Optional.empty(), List.of(), 1, new TreeMap<>(), 0, List.of(),
                new Inventory.OnDisk(List.of(disk), 0, "a"));
        var upkeep = new Upkeep(List.of(new Upkeep.Slot(slot, Upkeep.Kind.PHYSICAL, false, END - held * MB, false)),
                true, new TreeMap<>(), "", List.of(), false, true, false, new Archiver(Archiver.Mode.ON, "", ""))
                .with(new Upkeep.Retention(held * MB, 16 * MB, bound * MB, true));
        var server = new Server(Server.Phase.PRIMARY, true, false, 5432, Wiring.DETACHED, Server.Helpers.NONE,
                Server.Checkpoints.NONE,
                Optional.of(new Session(END, Standbys.NONE, List.of(), Session.Replay.NONE, Optional.of(upkeep))));
        return new Round(new Options("", "", Options.Synchronous.ON, Duration.ZERO, List.of(), List.of(), 0,
                Duration.ZERO), call, new Facts(Optional.of(view), data, server, Job.NONE, Optional.empty()),
                Moment.START);
    }
}
