package org.quorate.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.ccs.Proof;
import org.quorate.system.Paths;
import org.quorate.testing.StoredFiles;

/** The proofs of each release. They must still hold for its cluster.conf, so their fingerprints must not change. */
class ReleasedProofsTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | kind    | subject     | node      | time
        0.5.0     | service | service:db  | 10.77.0.1 | 1799486702952
        0.5.0     | service | service:web | 10.77.0.1 | 1799486668016
        0.6.0     | method  | 1           | 10.77.0.2 | 1799485957543
        0.6.0     | service | service:db  | 10.77.0.1 | 1799486084676
        0.6.0     | service | service:web | 10.77.0.1 | 1799486078078
        """)
    void aProofStillHolds(String release, String kind, String subject, String node, long atMs) throws IOException {
        var paths = new Paths(StoredFiles.copy(release, "a", root));
        var config = ClusterConfig.read(paths.clusterConf()).orRefuse("cluster.conf");

        assertThat(new ProofFiles(paths).validFor(config)).contains(new Proof(kind, subject, node, atMs));
    }
}
