package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The agent {@code mysql} with the server that Debian packages. */
@Tag("nightly")
@Tag("part-agents")
class MysqlAgentTest extends ServerAgentFixture {
    /** Its clients are told nothing of its socket, as in the configurations that RHEL comes with. */
    @Test
    void mysqlListensAtTheFirstAddressOnly() throws IOException {
        node.needs("mysqld", "mysql_install_db", "mysqladmin");
        node.sh("mkdir -m 755 " + folder + "/db; chown mysql " + folder + "/db; "
                + "mysql_install_db --user=mysql --auth-root-authentication-method=normal --datadir=" + folder
                + "/db > /dev/null 2>&1");
        Files.writeString(folder.resolve("my.cnf"), """
                [mysqld]
                datadir=FOLDER/db
                socket=FOLDER/db/socket
                innodb_buffer_pool_size=8M
                max_connections=10
                """.replace("FOLDER", folder.toString()));
        var attributes = Map.of("config_file", folder + "/my.cnf");
        // As MySQL left it on a node that died; here another process has the number, and MySQL would not start.
        var lock = Files.writeString(folder.resolve("db/socket.lock"), ProcessHandle.current().pid() + "\n");
        try {
            assertThat(node.agent("mysql", "start", attributes).status()).isZero();
            assertThat(lock).doesNotExist();
            assertThat(node.sh("ss -Htln")).contains("10.9.9.1:3306").doesNotContain("[fd09::1]:3306");
            assertThat(node.agent("mysql", "status", attributes, "OCF_CHECK_LEVEL", "10").status()).isZero();
            var client = "mysql --socket=" + folder + "/db/socket --user=root --execute=";
            // Who looks takes the place of one, which is refused then: so one more comes with each look.
            node.sh("while " + client + "'' 2> /dev/null; do "
                    + client + "'select sleep(300)' > /dev/null 2>&1 & done");
            assertThat(node.agent("mysql", "status", attributes, "OCF_CHECK_LEVEL", "10").status())
                    .as("too many connections are no failure").isZero();
            node.loseFilesOf("mysql", attributes);
        } finally {
            assertThat(node.agent("mysql", "stop", attributes).status()).isZero();
        }
        assertThat(node.agent("mysql", "status", attributes).status()).isEqualTo(7);
        assertThat(node.sh("ss -Htln")).isEmpty();
    }
}
