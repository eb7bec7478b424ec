package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapSizingTest {
    private final List<Long> collectedAt = new ArrayList<>();
    private long heap;

    @Test
    void collectsOnlyWhenTheHeapHasGrownByTheFactor() {
        var sizing = new HeapSizing(12, 2, () -> heap, () -> collectedAt.add(heap));
        for (heap = 4; heap < 100; heap++) {
            sizing.check();
        }
        assertThat(collectedAt).containsExactly(13L, 27L, 55L);
    }

    @Test
    void lowersTheLimitWhenTheHeapShrinks() {
        var sizing = new HeapSizing(40, 1.5, () -> heap, () -> {
            collectedAt.add(heap);
            heap = 20;
        });
        for (int step = 0; step < 60; step++) {
            heap++;
            sizing.check();
        }
        assertThat(collectedAt).containsExactly(41L, 31L);
    }
}
