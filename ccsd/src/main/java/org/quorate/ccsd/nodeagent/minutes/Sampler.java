package org.quorate.ccsd.nodeagent.minutes;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.event.store.HeartbeatNote;

/** Makes a {@link Sample} of each look at the clocks and at cmand's note. It does no I/O. */
final class Sampler {
    private static final int LOOKS_PER_TOKEN = 4;
    private static final int SHORTEST_MILLIS = 250;
    /** That of the default token timeout. */
    private static final int LONGEST_MILLIS = 2500;
    /** Smaller corrections of the clock are ordinary. */
    private static final int LEAST_JUMP_MILLIS = 1000;

    private final Sample.Run run;
    /** The look before. */
    private Look last;
    /** When ccsd began to run, or ran again after a gap. It knows nothing of the time before. */
    private long resumedNanos;
    /** The first of the looks in a row that found no carrier. */
    private OptionalLong downSince = OptionalLong.empty();

    /**
     * What was read at one moment.
     *
     * @param diskSince when the first write began that has not reached the disk
     */
    record Look(long nanos, long wallMillis, Optional<HeartbeatNote> note, boolean carrier, OptionalLong diskSince,
            Strain strain) {}

    Sampler(Sample.Run run, long nanos) {
        this.run = run;
        last = new Look(nanos, run.beganMillis(), Optional.empty(), true, OptionalLong.empty(), Strain.NONE);
        resumedNanos = nanos;
    }

    /** The time until the next look. */
    Duration interval() {
        return Duration.ofMillis(last.note().map(note ->
                Math.clamp(note.tokenMillis() / LOOKS_PER_TOKEN, SHORTEST_MILLIS, LONGEST_MILLIS))
                .orElse(SHORTEST_MILLIS * LOOKS_PER_TOKEN));
    }

    Sample sample(Look look) {
        int gap = millis(last.nanos(), look.nanos());
        long late = gap - interval().toMillis();
        long jump = look.wallMillis() - last.wallMillis() - gap;
        long lastNanos = last.nanos();
        last = look;
        if (look.note().isEmpty()) {
            downSince = OptionalLong.empty();
            return Sample.outside(run, look.wallMillis());
        }
        var note = look.note().get();
        boolean stood = late >= note.tokenMillis() / 3;
        if (stood) {
            resumedNanos = look.nanos();
        }
        // ccsd alone may have been held up: it has no real-time priority, and is not locked in memory.
        boolean both = note.resumedNanos() - lastNanos > 0 || millis(note.beatNanos(), look.nanos()) >= late;
        downSince = look.carrier() ? OptionalLong.empty() : OptionalLong.of(downSince.orElse(look.nanos()));
        int beat = watched(OptionalLong.of(note.beatNanos()));
        boolean fresh = beat < note.tokenMillis() / 2;
        return new Sample(run, look.wallMillis(), note.tokenMillis(), stood && both ? gap : 0,
                jump < LEAST_JUMP_MILLIS ? 0 : Math.clamp(jump, 0, Integer.MAX_VALUE), beat,
                fresh ? note.unheardMillis() : 0, fresh ? note.unheard() : "", watched(downSince), note.link(),
                watched(look.diskSince()), look.strain());
    }

    /** The time since a moment in which ccsd has run without a gap. */
    private int watched(OptionalLong since) {
        return since.isEmpty() ? 0 : Math.min(millis(since.getAsLong(), last.nanos()),
                millis(resumedNanos, last.nanos()));
    }

    private static int millis(long fromNanos, long toNanos) {
        return Math.clamp((toNanos - fromNanos) / 1_000_000, 0, Integer.MAX_VALUE);
    }
}
