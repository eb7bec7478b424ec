package org.quorate.rgmanager.core.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.time.Chance;

/** A list gives its reader exactly the services that were touched since it last looked. */
class WatchlistTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final ServiceName WEB = ServiceName.parse("web");

    private final ServiceChanges changes = new ServiceChanges();

    static LongStream seeds() {
        return LongStream.rangeClosed(FIRST_SEED + 1, FIRST_SEED + 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void itAgreesWithAPlainSet(long seed) {
        var chance = Chance.of(seed);
        var list = changes.watch("all", _ -> true);
        var known = new HashSet<ServiceName>();
        var touched = new TreeSet<ServiceName>();
        for (int step = 0; step < 200; step++) {
            var service = ServiceName.parse("s" + chance.between(1, 30));
            switch (chance.between(0, 5)) {
                case 0 -> {
                    changes.touchAll();
                    touched.addAll(known);
                }
                case 1 -> {
                    list.add(service);
                    touched.add(service);
                }
                case 2 -> assertThat(list.hasAny()).isEqualTo(!touched.isEmpty());
                case 3 -> {
                    assertThat(list.take()).containsExactlyElementsOf(touched);
                    touched.clear();
                }
                default -> {
                    changes.touch(service);
                    known.add(service);
                    touched.add(service);
                }
            }
        }
    }

    @Test
    void aNewListHasWhatWasTouchedBefore() {
        changes.touch(WEB);

        assertThat(changes.watchSharedState("late").take()).containsExactly(WEB);
    }

    @Test
    void workWithoutATouchIsOverlookedUntilAllAreTouched() {
        var list = changes.watch("reader", _ -> true);
        changes.touch(WEB);
        list.take();
        assertThat(changes.overlooked()).isEqualTo(List.of("reader: service:web"));

        changes.touchAll();
        assertThat(changes.overlooked()).isEmpty();
    }
}
