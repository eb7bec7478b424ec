package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import org.jgroups.Address;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

class ReplayFilterTest {
    private final ReplayFilter replays = new ReplayFilter();
    private final Address sender = UUID.randomUUID();

    @Test
    void takesEachNumberOnceInAnyOrder() {
        for (long number : new long[] {1, 3, 2, 100, 50}) {
            assertThat(replays.isNew(sender, number)).as("%s", number).isTrue();
            assertThat(replays.isNew(sender, number)).as("%s again", number).isFalse();
        }
        assertThat(replays.isNew(UUID.randomUUID(), 1)).as("another sender").isTrue();
    }

    @Test
    void refusesMessagesOlderThanTheWindow() {
        long far = 5L * ReplayFilter.WINDOW;
        replays.isNew(sender, 1);
        assertThat(replays.isNew(sender, far)).isTrue();
        assertThat(replays.isNew(sender, far - ReplayFilter.WINDOW)).isFalse();
        assertThat(replays.isNew(sender, far - ReplayFilter.WINDOW + 1)).isTrue();
    }

    @Test
    void refusesRecordingsFromLongBeforeTheFirstThatIsHeard() {
        assertThat(replays.isNew(sender, 5000)).isTrue();
        assertThat(replays.isNew(sender, 4000)).isFalse();
        assertThat(replays.isNew(sender, 4999)).as("overtaken").isTrue();
    }

    @Test
    void acceptsUnnumberedMessagesOnlyFromSendersThatNeverNumber() {
        assertThat(replays.isNew(sender, 0)).isTrue();
        assertThat(replays.isNew(sender, 0)).isTrue();
        assertThat(replays.isNew(sender, 1)).isTrue();
        assertThat(replays.isNew(sender, 0)).isFalse();
    }
}
