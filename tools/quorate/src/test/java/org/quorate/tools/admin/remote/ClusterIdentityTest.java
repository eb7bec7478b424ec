package org.quorate.tools.admin.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.Paths;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.HeldKeys;
import org.quorate.wire.peer.KeyFiles;

/** The real probe, on the files of a second machine in a folder. */
class ClusterIdentityTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # our key | its cluster.conf | its key | refusal                 | because
          a | <cluster name='trial'/> | a |                               | it is a node
          a | <cluster name='trio'/>  | b | cluster .trio., not to .trial. | it was reused
          a | <cluster name='trio'/>  | a | cluster .trio.                | somebody has copied the key
          a | <cluster name='trial'/> | b | its key is not                | the name was used again
            | <cluster name='trial'/> | b | its key is not                | only the old file is left here
          a |                         | b | its key is not                | its setup has begun
          a |                         |   |                               | it was destroyed already
          a | <cluster name='trial'/> |   |                               | it has lost its key
          a | <cluster                | a |                               | its file is damaged
          a | <cluster                |   | names no cluster              | nothing tells whose it is
          a | <cluster name='trial'><totem secauth='off'/></cluster> | b | | no key is in use
        """)
    void onlyAMachineOfTheSameClusterPasses(String ours, String conf, String theirs, String refusal, String because)
            throws IOException {
        var mismatch = ClusterIdentity.of(machine("here", "<cluster name='trial'/>", ours)).orElseThrow()
                .mismatch(probe(machine("there", conf, theirs)));

        assertThat(mismatch.orElse("")).as(because).matches(refusal == null ? "" : ".*" + refusal + ".*");
    }

    @Test
    void bothKeysCountWhileTheKeyIsChanged() throws IOException {
        var here = machine("here", "<cluster name='trial'/>", "a");
        new KeyFiles(here.authKey()).store(HeldKeys.of(key("a")), new HeldKeys(key("a"), key("b"), false));

        assertThat(ClusterIdentity.of(here).orElseThrow()
                .mismatch(probe(machine("there", "<cluster name='trial'/>", "b")))).isEmpty();
    }

    private Paths machine(String name, String conf, String key) throws IOException {
        var paths = new Paths(folder.resolve(name));
        Files.createDirectories(paths.configFolder());
        if (conf != null) {
            Files.writeString(paths.clusterConf(), conf);
        }
        if (key != null) {
            Files.write(paths.authKey(), key(key).bytes());
        }
        return paths;
    }

    private static ClusterKey key(String letter) {
        return ClusterKey.of(letter.repeat(ClusterKey.BYTES).getBytes(StandardCharsets.US_ASCII));
    }

    private static String probe(Paths machine) {
        var result = NodeShell.execute(List.of("sh", "-c", ClusterIdentity.PROBE.replace("/etc/cluster",
                NodeShell.quoted(machine.configFolder().toString()))), "", Duration.ofMinutes(1));
        assertThat(result.success()).as(result.err()).isTrue();
        return result.out();
    }
}
