package org.quorate.rgmanager.prediction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ClusterConfig;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.system.Paths;

class InstalledServiceModelTest {
    @Test
    void refusesToPredictWithoutTheAgents(@TempDir Path root) throws IOException {
        var paths = new Paths(root);
        Files.createDirectories(paths.agentFolder());
        var config = ClusterConfig.read("""
                <cluster name="a" config_version="1"><clusternodes><clusternode name="n1" nodeid="1"/></clusternodes>
                <rm><service name="web"/></rm></cluster>""".getBytes(UTF_8)).toStart().orRefuse("cluster.conf");
        var origin = new ServiceModel.Origin(config, Optional.empty(), Optional.empty(), Map.of());

        assertThatIOException().isThrownBy(() -> new InstalledServiceModel().from(origin, paths))
                .withMessageContaining("has no agent for <service>");
    }
}
