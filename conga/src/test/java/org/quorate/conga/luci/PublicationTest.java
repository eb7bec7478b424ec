package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.http.Json;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.ClusterStatus;

class PublicationTest {
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
            a:n1 b:n2      |  1 | patch    | b   | only the moved service
            a:n1 b:n2      | -1 | snapshot | ab  | a new reader
            a:n1 b:n2      |  0 | snapshot | ab  | a reader that missed a state
            a:n1           |  1 | snapshot | a   | a service was removed
            a:n1 b:n1 c:n1 |  1 | snapshot | abc | a service was added
            """)
    void patchesOnlyWhatTheReaderCanApply(String next, long seen, String event, String sent, String why)
            throws IOException {
        var lines = new Publication(state("a:n1 b:n1")).next(state(next)).eventAfter(seen).toString()
                .split("\ndata: ");
        assertThat(lines[0]).as(why).isEqualTo("event: " + event);
        assertThat(Json.read(lines[1].getBytes(UTF_8), ClusterState.class).status().services())
                .map(ClusterStatus.Service::name).containsExactly(sent.split(""));
    }

    private static ClusterState state(String owners) {
        var services = Stream.of(owners.split(" ")).map(pair -> pair.split(":"))
                .map(pair -> new ClusterStatus.Service(pair[0], "started", pair[1], "", 0, 0, false, false)).toList();
        return ClusterState.unknown("c").withStatus(NodeStatus.stopped(List.of()).withServices(services));
    }
}
