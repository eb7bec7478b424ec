package org.quorate.conga.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.eclipse.jetty.io.ByteArrayEndPoint;
import org.eclipse.jetty.io.EndPoint;
import org.junit.jupiter.api.Test;

class StalledConnectionsTest {
    @Test
    void closesAConnectionOnlyAfterAWholePeriodWithoutARequest() throws IOException {
        var stalled = new StalledConnections();
        EndPoint connection = new ByteArrayEndPoint();
        try (var _ = stalled.serving(connection.getRemoteSocketAddress())) {
            stalled.close(List.of(connection));
            stalled.close(List.of(connection));
        }
        stalled.close(List.of(connection));
        assertThat(connection.isOpen()).isTrue();
        stalled.close(List.of(connection));
        assertThat(connection.isOpen()).isFalse();
    }
}
