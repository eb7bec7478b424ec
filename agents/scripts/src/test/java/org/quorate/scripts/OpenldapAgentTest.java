package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.scripts.Program.Outcome;

/** The agent {@code openldap} with the server that Debian packages. */
@Tag("nightly")
@Tag("part-agents")
class OpenldapAgentTest extends ServerAgentFixture {
    @Test
    void slapdIsNotBlamedForTheSilenceOfANameServer() throws IOException {
        node.needs("ldapsearch");
        var attributes = Map.of("config_file", directoryServer(""), "url_list", "ldap://127.0.0.1:3890/");
        try {
            assertThat(node.agent("openldap", "start", attributes).status()).isZero();
            nobodyAnswers();
            assertThat(node.agent("openldap", "status", attributes, "OCF_CHECK_LEVEL", "10"))
                    .isEqualTo(new Outcome(0, ""));
        } finally {
            assertThat(node.agent("openldap", "stop", attributes).status()).isZero();
        }
    }

    @Test
    void slapdListensAtEachAddressForAUrlWithoutHost() throws IOException {
        node.lives("openldap", Map.of("config_file", directoryServer(""), "url_list",
                "ldap:/// ldap://127.0.0.1:3890/"), "389");
        node.lives("openldap", Map.of("config_file", directoryServer(""), "url_list", "ldap://0:3890/"), "3890");
    }

    /** A certificate bears a name, and the agent asks by address; the server may want one of whoever asks. */
    @ParameterizedTest
    @ValueSource(strings = {"never", "demand"})
    void slapdMayListenForTlsAlone(String ofClients) throws IOException {
        node.needs("openssl");
        node.sh("cd " + folder + "; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ldap.example -keyout key "
                + "-out certificate 2> /dev/null; chmod 644 key");
        node.lives("openldap", Map.of("config_file", directoryServer("""
                TLSCertificateFile FOLDER/certificate
                TLSCertificateKeyFile FOLDER/key
                TLSCACertificateFile FOLDER/certificate
                TLSVerifyClient %s
                """.formatted(ofClients)), "url_list", "ldaps:///"), "636");
    }

    @Test
    void reportsSlapdConfigurationErrors() throws IOException {
        var outcome = node.agent("openldap", "start", Map.of("config_file", directoryServer("nonsense 3\n")));
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("unknown directive <nonsense>");
    }

    /** Writes a configuration of slapd with these lines too, and gives back its path. */
    private String directoryServer(String more) throws IOException {
        node.needs("slapd");
        node.sh("mkdir -p " + folder + "/db; chown openldap " + folder + "/db");
        return Files.writeString(folder.resolve("slapd.conf"), ("""
                include /etc/ldap/schema/core.schema
                modulepath /usr/lib/ldap
                moduleload back_mdb
                """ + more + """
                database mdb
                suffix "dc=example"
                directory FOLDER/db
                """).replace("FOLDER", folder.toString())).toString();
    }
}
