package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Build;

/** A cluster as {@code quorate setup} writes it for a storage agent, with a stand-in for that, and two services. */
final class StorageSite {
    /** Keeps keys or ports as files that all blades share. Like a disk, it obeys only a node that has its own. */
    private static final String AGENT = """
            #!/bin/sh
            input=action=metadata
            [ $# != 0 ] || input=$(cat)
            told() { echo "$input" | sed -n "s/^$1=//p" | tail -n 1; }
            key=/srv/shared/key.$(told key)
            [ -n "$(told key)" ] || key=$key$(told nodename)
            case $(told action) in
                metadata) echo '<resource-agent><parameters><parameter name="action"><content default="off"/>\
            </parameter><parameter name="key"/></parameters><actions><action name="status"/><action name="off"/>\
            <action name="on" on_target="1"/></actions></resource-agent>' ;;
                on) touch "$key" && echo "$key" > /run/own-key ;;
                status) [ -e "$key" ] || { echo 'Status: OFF'; exit 2; } ;;
                *) [ -e "$(cat /run/own-key)" ] && rm -f "$key" ;;
            esac
            """;
    private static final String SERVICES = """
            <service name="web" domain="first"><script name="web" file="/etc/init.d/worker-web"/></service>
            <service name="db" domain="second"><script name="db" file="/etc/init.d/worker-db"/></service>
            <failoverdomains>
              <failoverdomain name="first"><failoverdomainnode name="amcluster1"/></failoverdomain>
              <failoverdomain name="second"><failoverdomainnode name="amcluster2"/></failoverdomain>
            </failoverdomains>
            """;

    private StorageSite() {}

    /** Changes the files of the blades so that so many of them form the cluster. */
    static void prepare(Path disk, int nodes, String agent) throws IOException {
        BladeWatchdog.addTo(disk);
        Files.setPosixFilePermissions(Files.writeString(disk.resolve("usr/sbin/" + agent), AGENT),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        var setup = Stream.of(Build.TREE + "/usr/sbin/quorate", "setup", "--print", "-a", agent, "trio");
        var names = IntStream.rangeClosed(1, nodes).mapToObj(node -> "amcluster" + node);
        String conf = Output.of(Duration.ofSeconds(60), Stream.concat(setup, names).toList()).text();
        assertThat(conf).contains("/dev/watchdog");
        Files.writeString(disk.resolve("etc/cluster/cluster.conf"), conf.replace("/dev/watchdog", "/run/watchdog")
                .replace("<failoverdomains/>", SERVICES));
        var start = disk.resolve("etc/init.d/cluster.sh");
        Files.writeString(start, Files.readString(start)
                .replace("virsh serve", ": > /run/watchdog; blade-watchdog /run/watchdog ipmi_watchdog"));
    }
}
