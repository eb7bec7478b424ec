package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.Secrets;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.system.AtomicFile;

class SecretParametersTest {
    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # name        | type     | summary                                | secret
        kg            | string   | Encoded Kg key for authentication      | true
        pin           | password | Unlocks it                             | true
        token         | string   | API Token                              | true
        identity_file | string   | The private key                        | false
        helper        | string   | Script that prints the password        | false
        sudo          | boolean  | Use sudo without a password            | false
        plug          | string   | Key of the node                        | false
        domain        | string   | Keystone domain                        | false
        """)
    void readsTheMetadata(String name, String type, String summary, boolean secret) {
        assertThat(Secrets.isSecret(name, type, summary)).isEqualTo(secret);
    }

    @Test
    void asksTheAgentsThatTheTextNames() throws IOException {
        install("fence/fence_own", "a");
        install("fence/fence_unused", "b");
        install("ocf/resource.d/site/own", "c");
        install("agents/own.sh", "d");
        var parameters = new SecretParameters(new AgentCatalogue(List.of(folder.resolve("fence"))),
                new InstalledAgents(folder.resolve("agents")), new OcfFolder(folder.resolve("ocf")));
        assertThat(parameters.in("""
                <!-- <fencedevice agent="fence_own"/> --><fencedevice agent="fence_absent"/>
                <ocf type='own' provider='site'/><ocf type='absent' provider='site'/><own name='x'/>"""))
                .containsExactly("a", "c", "d");
    }

    private void install(String path, String secret) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        AtomicFile.write(folder.resolve(path), """
                #!/bin/sh
                echo '<resource-agent name="own"><parameters><parameter name="name" primary="1"/>
                <parameter name="%s"><shortdesc>The passphrase</shortdesc></parameter></parameters></resource-agent>'
                """.formatted(secret).getBytes(UTF_8), 0755);
    }
}
