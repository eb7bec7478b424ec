package org.quorate.rgmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.fakes.LoneNode;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.system.Paths;

class DlmLocksTest {
    private static final Part ADDRESS = Part.named("ip:10.0.0.1");

    @TempDir
    private Path root;

    @Test
    void closesOnlyWhenItsLastUnlockIsDone() throws Exception {
        var paths = new Paths(root);
        var service = new ServiceName("service:web");
        var eventQueue = new LinkedBlockingQueue<ServicesEvent>();
        try (var node = new LoneNode(paths)) {
            node.delayUnlocks(Duration.ofMillis(500));
            try (var locks = DlmLocks.open(paths, eventQueue::add)) {
                locks.take(service, 7);
                assertThat(eventQueue.poll(1, TimeUnit.MINUTES)).isEqualTo(new ServicesEvent.LockGranted(service, 7));
                locks.drop(service);
            }

            assertThat(node.held()).isEmpty();
        }
    }

    @ParameterizedTest(name = "a name of {0} bytes")
    @ValueSource(ints = {9, 59, 60, 63})
    void eachNameThatClusterConfMayHaveIsLockedAndKnownAgain(int bytes) throws Exception {
        var paths = new Paths(root);
        var service = new ServiceName("service:" + "x".repeat(bytes - "service:".length()));
        var eventQueue = new LinkedBlockingQueue<ServicesEvent>();
        try (var node = new LoneNode(paths)) {
            try (var locks = DlmLocks.open(paths, eventQueue::add)) {
                locks.take(service, 7);
                assertThat(eventQueue.poll(1, TimeUnit.MINUTES)).isEqualTo(new ServicesEvent.LockGranted(service, 7));
                locks.takePart(ADDRESS, false, 8);
                assertThat(eventQueue.poll(1, TimeUnit.MINUTES)).isEqualTo(new ServicesEvent.PartGranted(ADDRESS, 8));
            }
            assertThat(node.held()).hasSize(2);
            try (var next = DlmLocks.open(paths, eventQueue::add)) {
                var held = next.adopt();
                assertThat(held.services()).containsExactly(service);
                assertThat(held.parts()).containsExactly(Map.entry(ADDRESS, false));
            }
        }
    }
}
