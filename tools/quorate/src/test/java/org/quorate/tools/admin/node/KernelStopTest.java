package org.quorate.tools.admin.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.remote.NodeStates;

class KernelStopTest {
    private static final List<String> BOTH = List.of("n1", "n2");

    @Test
    void aPausedNodeStopsOnlyWithoutALockspace() throws IOException {
        assertThat(KernelStop.of(nodes(List.of(), List.of()), _ -> true)).isEqualTo(Effect.NONE);
        assertThat(KernelStop.of(nodes(List.of("n2"), List.of()), "n1"::equals).objections()).isEmpty();
        assertThatIOException().isThrownBy(() -> KernelStop.of(nodes(List.of("n2"), List.of()), "n2"::equals))
                .withMessageContaining("quorate resume n2");
    }

    @Test
    void aStopThatWouldEndInARebootNeedsForce() throws IOException {
        assertThat(KernelStop.of(nodes(BOTH, List.of("n1")), _ -> false).objections()).singleElement().asString()
                .contains("on n1, so a stop would end in a reboot");
    }

    private static NodeStates nodes(List<String> locking, List<String> frozen) {
        return new NodeStates(BOTH, BOTH, BOTH, locking, frozen, new TreeMap<>(), List.of(), new TreeMap<>());
    }
}
