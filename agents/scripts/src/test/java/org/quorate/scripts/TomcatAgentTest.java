package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent {@code tomcat-6} with the server that Debian packages. */
@Tag("nightly")
@Tag("part-agents")
class TomcatAgentTest extends ServerAgentFixture {
    @ParameterizedTest(name = "with catalina.sh: {0}")
    @ValueSource(booleans = {true, false})
    void tomcatGetsAConnectorForEachAddress(boolean script) throws IOException {
        var home = Path.of("/usr/share/tomcat10");
        assumeTrue(Files.isDirectory(home), "needs tomcat10");
        node.needs("java");
        if (!script) {
            node.sh("cp -rL " + home + " " + folder + "/home; rm " + folder + "/home/bin/*.sh");
            home = folder.resolve("home");
        }
        node.sh("cd " + folder + "; mkdir -p base/logs base/work base/temp base/webapps; chmod 755 base; "
                + "cp -r /etc/tomcat10 base/conf; chown -R tomcat base; "
                + "sed -i 's/<Server port=\"[^\"]*\"/<Server port=\"8005\"/' base/conf/server.xml");
        Files.writeString(folder.resolve("tomcat.conf"), "CATALINA_HOME=" + home + "\nCATALINA_BASE=" + folder
                + "/base\nTOMCAT_USER=tomcat\nJAVA_OPTS=\"-Xmx64m -Duser.language=fr\"\n");
        var attributes = Map.of("config_file", folder + "/tomcat.conf");
        try {
            var started = node.agent("tomcat-6", "start", attributes);
            assertThat(started.status()).as(started.output()).isZero();
            assertThat(node.sh("ss -Htln")).contains("[::ffff:10.9.9.1]:8080", "[fd09::1]:8080")
                    .as("a second one of this node would want it, too").doesNotContain(":8005");
            assertThat(node.agent("tomcat-6", "status", attributes, "OCF_CHECK_LEVEL", "10").status()).isZero();
            node.loseFilesOf("tomcat-6", attributes);
        } finally {
            assertThat(node.agent("tomcat-6", "stop", attributes).status()).isZero();
        }
        assertThat(node.agent("tomcat-6", "status", attributes).status()).isEqualTo(7);
    }
}
