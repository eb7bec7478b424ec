package org.quorate.systemtest.vm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One virtual machine swaps heavily for two minutes. Its service may swap; its daemons neither swap nor give up. */
@Tag("alone")
@Tag("installed")
@Tag("nightly")
@Tag("part-vm")
class SwappingNodeTest {
    private static final String START = """
            set -e
            echo 192.168.110.21 node1 >> /etc/hosts
            cat > /etc/plain <<'END'
            #!/bin/sh
            case $1 in
                start) setsid python3 /etc/hog.py & echo $! > /run/plain.pid ;;
                stop) [ ! -e /run/plain.pid ] || kill $(cat /run/plain.pid); rm -f /run/plain.pid ;;
                status) kill -0 $(cat /run/plain.pid) || exit 3 ;;
            esac
            END
            chmod +x /etc/plain
            (umask 077; head -c 128 /dev/urandom > /etc/cluster/authkey)
            echo '<cluster name="swap" config_version="1"><cman transport="udpu"/>
              <clusternodes><clusternode name="node1" nodeid="1"/></clusternodes>
              <rm><service name="plain"><ip address="192.168.100.30"/><script name="plain" file="/etc/plain"/></service>
              </rm></cluster>' > /etc/cluster/cluster.conf
            fallocate -l 1200M /swap && chmod 600 /swap && mkswap /swap && swapon /swap
            systemctl start rgmanager
            """;
    /** The service. It writes to more pages than the machine has, for two minutes and a gigabyte of swap. */
    private static final String HOG = """
            cat > /etc/hog.py <<'END'
            import mmap, os, signal, time
            while not os.path.exists("/run/thrash"):
                time.sleep(1)
            size, end = 2200 << 20, None
            memory = mmap.mmap(-1, size, mmap.MAP_PRIVATE)
            swapped = lambda: int(dict(map(str.split, open("/proc/vmstat")))["pswpout"])
            while True:
                for page in range(0, size, 4096):
                    memory[page] = 1
                    if end and page % (1 << 20) == 0 and time.monotonic() > end and swapped() > 1 << 18:
                        open("/run/thrashed", "w").close()
                        signal.pause()
                end = end or time.monotonic() + 120
            END
            """;
    private static final String PROCESSES = "cat /run/plain.pid /run/cluster/*.pid";
    private static final long PAGES_OF_A_GIGABYTE = 1 << 18;

    @Test
    void nothingIsInterrupted(@TempDir Path folder) throws IOException {
        VirtualSite.install(folder, "apt-get install -y /usr/src/quorate/*.deb python3");
        try (var site = VirtualSite.open(folder)) {
            try {
                site.switchOn(1);
                site.sh(1, HOG + START);
                site.await("the service", () -> site.at(1, "test -e /run/plain.pid").success());
                String processes = site.sh(1, PROCESSES);

                thrash(site);
                site.sh(1, "systemctl restart systemd-networkd");
                site.await("the address", () -> site.at(1, "grep 'is back' /var/log/cluster/rgmanager.log").success());

                assertThat(site.sh(1, PROCESSES)).isEqualTo(processes);
            } finally {
                site.report(Path.of("target", "swapping"));
            }
        }
    }

    private static void thrash(VirtualSite site) {
        site.sh(1, "touch /run/thrash");
        site.await("the end of the swapping", () -> site.at(1, "test -e /run/thrashed").success());
        long pages = Long.parseLong(site.sh(1, "sed -n 's/^pswpout //p' /proc/vmstat"));
        System.out.println("pages swapped out: " + pages);
        assertThat(pages).isGreaterThan(PAGES_OF_A_GIGABYTE);
        assertThat(swapOf(site, "/run/plain.pid")).isPositive();
        assertThat(List.of("cmand", "dlmd", "fenced", "rgmanager"))
                .allSatisfy(daemon -> assertThat(swapOf(site, "/run/cluster/" + daemon + ".pid")).as(daemon).isZero());
    }

    private static long swapOf(VirtualSite site, String pidFile) {
        return Long.parseLong(site.sh(1, "grep VmSwap /proc/$(cat " + pidFile + ")/status | tr -dc 0-9"));
    }
}
