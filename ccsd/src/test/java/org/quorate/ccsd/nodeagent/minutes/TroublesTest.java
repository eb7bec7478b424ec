package org.quorate.ccsd.nodeagent.minutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.Recorded;
import org.quorate.event.store.HeartbeatNote;

/** Looks of a node at itself, through {@link Sampler} and {@link Troubles}. Times are milliseconds. */
class TroublesTest {
    private static final long MILLI = 1_000_000;
    private static final int INTERVAL = 2500;

    private final Sampler sampler = new Sampler(new Sample.Run(1, 1, 0), 0);
    private final Troubles troubles = Troubles.live();
    private final List<Sample> samples = new ArrayList<>();
    private final List<Recorded> live = new ArrayList<>();
    private long now;
    private long clockAhead;
    private long beat;
    private long cmandResumed;
    private int unheard;
    private boolean carrier = true;
    private OptionalLong diskSince = OptionalLong.empty();
    private Strain strain = Strain.NONE;

    private void look(long after) {
        now += after;
        var note = new HeartbeatNote(10_000, beat * MILLI, cmandResumed * MILLI, unheard, unheard > 0 ? "a b" : "",
                "eth0");
        samples.add(sampler.sample(new Sampler.Look(now * MILLI, now + clockAhead, Optional.of(note), carrier,
                diskSince, strain)));
        live.addAll(troubles.next(samples.getLast()));
    }

    private void run(int looks) {
        for (int count = 0; count < looks; count++) {
            beat = now + INTERVAL - 2000;
            look(INTERVAL);
        }
    }

    private static List<String> lines(List<Recorded> events) {
        return events.stream().map(one -> one.event() instanceof Noticed noticed ? one.atMillis() + " "
                + noticed.trace() + " " + noticed.amount() + (noticed.lasting() ? " lasting" : "")
                + (noticed.subjects().isEmpty() ? "" : " " + noticed.subjects()) : "").toList();
    }

    @Test
    void aBusyNodeWithoutTroubleRecordsNothing() {
        strain = new Strain(50, 100, 50, 100, 0);
        run(100);

        assertThat(live).isEmpty();
    }

    @Test
    void aPauseComesWithTheStrainBeforeItAndBlamesNoDaemon() {
        strain = new Strain(60, 0, 0, 0, 1);
        run(2);
        strain = Strain.NONE;
        look(30_000);
        run(1);

        assertThat(lines(live)).containsExactly("35000 PAUSED 30000", "35000 STOLEN_TIME 60", "35000 OOM_KILLS 2");
    }

    @Test
    void aPauseCountsAlsoIfCmandResumesFirst() {
        run(2);
        beat = 34_990;
        cmandResumed = 34_980;
        look(30_000);

        assertThat(lines(live)).containsExactly("35000 PAUSED 30000");
    }

    @Test
    void aPauseOfCcsdAloneIsNoneOfTheNode() {
        run(2);
        beat = 34_000;
        look(30_000);

        assertThat(live).isEmpty();
    }

    @Test
    void aHungCmandHasOneEventAtEachEnd() {
        run(2);
        List.of(1, 2, 3, 4).forEach(_ -> look(INTERVAL));
        run(2);

        assertThat(lines(live)).containsExactly("10000 NO_HEARTBEATS 7000 lasting", "15001 NO_HEARTBEATS 12000");
    }

    @Test
    void noticesItsClockItsLinkAndItsDisk() {
        run(2);
        carrier = false;
        diskSince = OptionalLong.of(now * MILLI);
        run(2);
        clockAhead = 60_000;
        run(1);

        assertThat(lines(live)).containsExactly("10000 LINK_DOWN 2500 lasting [eth0]",
                "10000 SYSTEM_DISK_FAILED 5000 lasting", "72500 CLOCK_JUMPED 60000");
    }

    @Test
    void aBootFindsWhomTheNodeMissedAndRepeatsOnlyEqualEvents() {
        run(2);
        look(30_000);
        unheard = 4000;
        run(1);
        unheard = 6500;
        run(1);

        var recalled = Troubles.beforeEnd(samples);

        assertThat(recalled).containsAll(live);
        assertThat(lines(recalled)).containsExactly("35000 PAUSED 30000", "37500 NOT_HEARD 4000 lasting [a, b]",
                "40000 NOT_HEARD 6500 lasting [a, b]", "40000 RECORD_ENDED 40000");
    }
}
