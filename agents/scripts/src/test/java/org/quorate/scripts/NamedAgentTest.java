package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.scripts.Program.Outcome;

/** The agent {@code named} with the server that Debian packages. */
@Tag("nightly")
@Tag("part-agents")
class NamedAgentTest extends ServerAgentFixture {
    /** It would have to ask others for what it does not know, and nobody is there who would answer. */
    @Test
    void namedIsNotBlamedForTheSilenceOfOthers() throws IOException {
        node.needs("named", "dig");
        nobodyAnswers();
        node.sh("mkdir " + folder + "/work; chown bind " + folder + "/work");
        Files.writeString(folder.resolve("named.conf"), "options { recursion yes; };\n");
        var attributes = Map.of("config_file", folder + "/named.conf", "named_working_dir", folder + "/work");
        try {
            assertThat(node.agent("named", "start", attributes).status()).isZero();
            assertThat(node.agent("named", "status", attributes, "OCF_CHECK_LEVEL", "10"))
                    .isEqualTo(new Outcome(0, ""));
        } finally {
            assertThat(node.agent("named", "stop", attributes).status()).isZero();
        }
    }

    @Test
    void namedAnswersWhereItsServiceIs() throws IOException {
        node.needs("named");
        node.sh("mkdir " + folder + "/work; chown bind " + folder + "/work");
        Files.writeString(folder.resolve("named.conf"), """
                /* options { none }; // ends here, */
                include "FOLDER/named.options"; // as Debian does it
                key "k" { algorithm hmac-md5; secret "abc//abc"; };
                zone "example" { type master; file "FOLDER/example"; };
                """.replace("FOLDER", folder.toString()));
        Files.writeString(folder.resolve("named.options"), """
                options {
                    directory "/nowhere"; # replaced
                    listen-on port 53 { any; { none; }; }; listen-on-v6 { any; };
                    recursion no; /* as many
                    servers have it: // } */
                };
                """);
        node.sh("chown root:bind " + folder + "/named.conf; chmod 640 " + folder + "/named.conf");
        Files.writeString(folder.resolve("example"),
                "$TTL 60\n@ SOA ns admin 1 60 60 60 60\n@ NS ns\nns A 10.9.9.1\n");
        node.lives("named", Map.of("config_file", folder + "/named.conf", "named_working_dir", folder + "/work",
                "update_source", "1"), "53");
        var copy = folder.resolve("run/cluster/agents/named:test/named.conf");
        assertThat(copy).content().contains("recursion no;", "notify-source 10.9.9.1;", "abc//abc", "zone \"example\"")
                .doesNotContain("/nowhere", "any;", "include");
        assertThat(node.sh("stat -c '%a %U:%G' " + copy)).as("there are keys in it").isEqualTo("640 root:bind\n");
    }

    @Test
    void reportsNamedConfigurationErrors() throws IOException {
        node.needs("named", "named-checkconf");
        Files.writeString(folder.resolve("named.conf"), "options { nonsense 3; };\n");
        var outcome = node.agent("named", "start",
                Map.of("config_file", folder + "/named.conf", "named_working_dir", folder.toString()));
        assertThat(outcome.status()).isEqualTo(6);
        assertThat(outcome.output()).contains("unknown option 'nonsense'");
    }
}
