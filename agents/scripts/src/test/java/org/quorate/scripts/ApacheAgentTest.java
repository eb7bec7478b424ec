package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.scripts.Program.Outcome;

/** The agent {@code apache} with the server that Debian packages. */
class ApacheAgentTest extends ServerAgentFixture {
    @Test
    void apacheListensWhereItsServiceIs() throws IOException {
        node.needs("apache2");
        node.lives("apache", Map.of("server_root", "/etc/apache2", "config_file", "apache2.conf"), "80");
    }

    /** Its Listen stand in files that it includes, and in what counts for the one of this name alone. */
    @Test
    void servicesShareAConfigurationOfApacheAndEachHasItsOwnAddress() throws IOException {
        node.needs("apache2");
        node.sh("mkdir " + folder + "/conf.d '" + folder + "/a b'; ip addr add 10.9.9.2/32 dev lo");
        Files.writeString(folder.resolve("httpd.conf"), """
                ServerRoot "FOLDER"
                LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
                ErrorLog "FOLDER/log"
                Listen 80
                Include conf.d/*.conf
                <IfDefine second>
                    Listen 8080
                </IfDefine>
                """.replace("FOLDER", folder.toString()));
        Files.writeString(folder.resolve("conf.d/more.conf"), "IncludeOptional \"a b\"\n");
        Files.writeString(folder.resolve("a b/ssl.conf"), "Listen 0.0.0.0:443\n");
        var first = Map.of("server_root", "/etc/apache2", "config_file", folder + "/httpd.conf");
        var second = new HashMap<>(first);
        second.putAll(Map.of("name", "second", "service_name", "other"));
        try {
            assertThat(node.agent("apache", "start", first)).isEqualTo(new Outcome(0, ""));
            assertThat(node.agent("apache", "start", second)).isEqualTo(new Outcome(0, ""));
            assertThat(node.sh("ss -Htln | awk '{ print $4 }'").lines()).containsExactlyInAnyOrder(
                    "10.9.9.1:80", "10.9.9.1:443", "[fd09::1]:80", "[fd09::1]:443",
                    "10.9.9.2:80", "10.9.9.2:443", "10.9.9.2:8080");
        } finally {
            node.agent("apache", "stop", first);
            node.agent("apache", "stop", second);
        }
    }

    @Test
    void aConfigurationOfApacheThatIsWrongIsNotStarted() throws IOException {
        node.needs("apache2");
        Files.writeString(folder.resolve("httpd.conf"),
                "LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so\nListen 80\nNonsense\n");
        var outcome = node.agent("apache", "start",
                Map.of("server_root", folder.toString(), "config_file", "httpd.conf"));
        assertThat(outcome.status()).isEqualTo(6);
        assertThat(outcome.output()).contains("Nonsense");
    }
}
