package org.quorate.systemtest.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The installed commands, with a name from a terminal in GBK. */
@Tag("installed")
class GarbledArgumentsTest {
    @ParameterizedTest
    @ValueSource(strings = {"ccs_tool addservice", "ccs_sync -f", "ccs_test connect", "ccs_config_validate -f",
        "ccs_config_dump", "cman_tool kill -n", "clustat -s", "clusvcadm -e", "group_tool ls", "dlm_tool join",
        "fence_tool ls", "fence_node", "fence_ack_manual", "fence_check", "mkqdisk -l", "rg_test test", "dtest /",
        "quorate-arbiter add", "fenced -f -O"})
    void refusesItWithTheCause(String command, @TempDir Path root) throws Exception {
        Needs.tree();
        var builder = new ProcessBuilder("sh", "-c", "\"$0\"/usr/sbin/" + command
                + " \"$(printf '\\312\\375\\276\\335')\" < /dev/null", Build.TREE.toString()).redirectErrorStream(true);
        builder.environment().put("QUORATE_ROOT", root.toString());
        var process = builder.start();
        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).containsOnlyOnce("is not UTF-8; set");
        assertThat(process.waitFor()).isNotZero();
    }
}
