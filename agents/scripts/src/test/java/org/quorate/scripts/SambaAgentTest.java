package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The agent {@code samba} with the servers that Debian packages. */
@Tag("nightly")
@Tag("part-agents")
class SambaAgentTest extends ServerAgentFixture {
    @Test
    void sambaRunsBothItsServers() throws IOException {
        node.needs("smbd", "nmbd");
        node.sh("cd " + folder + "; mkdir lock state cache private");
        Files.writeString(folder.resolve("smb.conf"), """
                [global]
                workgroup = TEST
                lock directory = FOLDER/lock
                state directory = FOLDER/state
                cache directory = FOLDER/cache
                private dir = FOLDER/private
                ncalrpc dir = FOLDER/rpc
                """.replace("FOLDER", folder.toString()));
        var attributes = Map.of("config_file", folder + "/smb.conf");
        node.lives("samba", attributes, "445");

        var helper = "/usr/libexec/samba/samba-dcerpcd";
        node.needs(helper);
        try {
            assertThat(node.agent("samba", "start", attributes).status()).isZero();
            // As smbd does it for the first client that needs it.
            var own = folder + "/run/cluster/agents/samba:test/";
            node.sh(helper + " --np-helper --ready-signal-fd=1 --libexec-rpcds --configfile=" + own
                    + "smb.conf > /dev/null 2>&1; until [ -s " + own + "run/samba-dcerpcd.pid ]; do sleep 0.01; done");
            node.loseFilesOf("samba", attributes);
        } finally {
            assertThat(node.agent("samba", "stop", attributes).status()).isZero();
        }
        assertThat(node.sh("ps -eo stat,args | grep '^[^Z].*[d]cerpcd.*" + folder + "' || :")).isEmpty();
    }
}
