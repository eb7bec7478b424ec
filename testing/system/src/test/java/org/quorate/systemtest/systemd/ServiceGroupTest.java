package org.quorate.systemtest.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Machines;

/** A script's daemon under systemd inherits nothing that protects rgmanager, and outlives a hung one. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class ServiceGroupTest {
    private static final String SCRIPT = """
            cat > /etc/plain <<'END'
            #!/bin/sh
            case $1 in
                start) setsid sleep 3600 & echo $! > /run/plain.pid ;;
                stop) [ ! -e /run/plain.pid ] || kill $(cat /run/plain.pid); rm -f /run/plain.pid ;;
                status) kill -0 $(cat /run/plain.pid) || exit 3 ;;
            esac
            END
            chmod +x /etc/plain""";
    private static final String SERVICE =
            "<service name=\"plain\" autostart=\"0\"><script name=\"plain\" file=\"/etc/plain\"/></service>";
    private static final String FACTS = "cd /proc/$(cat /run/plain.pid) && pwd && cat cgroup && grep VmLck status";

    @Test
    void aServiceHasAControlGroupOfItsOwn(@TempDir Path folder) throws IOException {
        try (var nodes = Machines.bootWithSystemd(folder)) {
            try {
                nodes.settle();
                var node = nodes.owner();
                nodes.everywhere(SCRIPT);
                nodes.sh(node, "sed -e 's|</rm>|" + SERVICE + "&|' -e 's/config_version=\"/&10/'"
                        + " /etc/cluster/cluster.conf > /run/next.conf && ccs_tool update /run/next.conf");
                nodes.await("the service starts", () -> node.run("clusvcadm", "-e", "plain").success());
                String facts = nodes.sh(node, FACTS);
                assertThat(facts).contains("/system.slice/quorate-services.service/script:plain", " 0 kB");

                node.signal("rgmanager", "STOP");
                nodes.await("a successor adopts it", () -> node.run("grep", "-q", "service:plain still runs here",
                        "/var/log/cluster/rgmanager.log").success());
                assertThat(nodes.sh(node, FACTS)).isEqualTo(facts);

                nodes.sh(node, "systemctl stop rgmanager");
                nodes.await("the group's unit ends",
                        () -> !node.run("systemctl", "-q", "is-active", "quorate-services").success());
            } finally {
                nodes.report(Path.of("target", "service-group"));
            }
        }
    }
}
