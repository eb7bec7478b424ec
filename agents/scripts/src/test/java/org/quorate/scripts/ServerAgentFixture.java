package org.quorate.scripts;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A fresh node for each test of a server's agent; a test whose server is not installed is skipped. Subclasses inherit
 * the tag and the lock, so they run beside other tests, but one server at a time.
 */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("servers")
@Tag("system")
abstract class ServerAgentFixture {
    @TempDir
    Path folder;
    Installed node;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(Namespace.isRoot(), "servers are started by root");
        node = new Installed(folder);
        node.needs("ss", "setpriv", "setsid");
    }

    @AfterEach
    void remove() {
        if (node != null) {
            node.close();
        }
    }

    /** A network that takes everything and gives nothing back, with the name server in it. */
    void nobodyAnswers() throws IOException {
        Files.writeString(folder.resolve("resolv.conf"), "nameserver 10.8.0.2\n");
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        node.sh("ip link add out type veth peer name wire; ip link set out up; ip link set wire up; "
                + "ip addr add 10.8.0.1/24 dev out; ip neigh add 10.8.0.2 lladdr 02:00:00:00:00:02 dev out; "
                + "ip route add default via 10.8.0.2; mount --bind " + folder + "/resolv.conf /etc/resolv.conf; "
                + "mount --bind " + folder + "/hosts /etc/hosts");
    }
}
