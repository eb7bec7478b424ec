package org.quorate.tools.admin.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.fakes.ScriptedCluster;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;

/** The requests of {@code quorate} to rgmanager, which take the same way as those of clusvcadm. */
class OrdersTest {
    private static final ClusterConfig CONFIG = ClusterConfig.despiteErrors(ClusterFile.parse("""
            <cluster name="c" config_version="1"><clusternodes>
              <clusternode name="n1" nodeid="1"/><clusternode name="n2" nodeid="2"/>
            </clusternodes></cluster>""".getBytes(UTF_8)).root().orElseThrow());

    private final StringWriter progress = new StringWriter();
    private ScriptedCluster cluster;

    @BeforeEach
    void open(@TempDir Path root) {
        cluster = new ScriptedCluster(root);
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    private Optional<String> take(Plan.Action action, String node) throws IOException {
        return new Orders(cluster.paths, CONFIG).take(new Plan.Step(action, "web", node),
                new PrintWriter(progress, true));
    }

    @ParameterizedTest
    @CsvSource({"ENABLE, true", "DISABLE, true", "FREEZE, true", "UNFREEZE, true", "RELOCATE, false"})
    void warnsOfAnOrderThatWasNotStored(Plan.Action action, boolean warns) throws IOException {
        cluster.rgmanager(_ -> new RgReply.Ended(ServiceResult.SUCCESS, 2, "the disk is full"));

        assertThat(take(action, "n2")).contains("n2");
        var act = new RgRequest.Act(ServiceRequest.valueOf(action.name()), ServiceName.parse("web"), 2, false);
        assertThat(cluster.asked).singleElement().isIn(act, new ServiceOrder.Lasting(act));
        assertThat(progress.toString()).matches(text -> text.endsWith("Warning: the disk is full\n") == warns);
    }

    @ParameterizedTest
    @CsvSource({"ENABLE", "DISABLE", "FREEZE"})
    void givesAnOrderInItsLastingForm(Plan.Action action) throws IOException {
        cluster.orders(_ -> new RgReply.Ended(ServiceResult.SUCCESS, 2, ""));

        take(action, "n2");

        assertThat(cluster.asked).containsExactly(new ServiceOrder.Lasting(
                new RgRequest.Act(ServiceRequest.valueOf(action.name()), ServiceName.parse("web"), 2, false)));
        assertThat(progress.toString()).isEmpty();
    }

    @Test
    void tellsALostAnswerFromAnAbsentRgmanager() throws IOException {
        assertThatThrownBy(() -> take(Plan.Action.RESTART, "")).hasMessageStartingWith("rgmanager does not answer");

        cluster.rgmanager(_ -> null);
        assertThatThrownBy(() -> take(Plan.Action.RESTART, "")).hasMessageContaining("whether it was carried out");
    }
}
