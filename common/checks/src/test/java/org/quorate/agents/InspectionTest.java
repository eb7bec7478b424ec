package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.ccs.Obstacle;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.system.Paths;

class InspectionTest {
    @TempDir
    private Path root;

    /** Each is a path, a link {@code path>target}, or a file with words {@code path=one+two}. */
    private void create(String files) throws IOException {
        for (String one : expanded(files).split(" +")) {
            String[] parts = one.split("[>=]");
            var file = root.resolve(parts[0]);
            Files.createDirectories(file.getParent());
            if (one.contains(">")) {
                Files.createSymbolicLink(file, Path.of(parts[1]));
            } else {
                Files.writeString(file, parts[parts.length - 1].replace('+', ' '));
                assertThat(file.toFile().setExecutable(true)).isTrue();
            }
        }
    }

    private String expanded(String text) {
        return text.replace("ROOT", root.toString()).replace("ETC", "etc/systemd/system")
                .replace("LIB", "usr/lib/systemd/system").replace("GEN", "run/systemd/generator");
    }

    private Inspection inspect(String resources, String files) throws IOException {
        create(files);
        for (String agent : List.of("service", "script", "fs", "netfs", "systemd", "vm", "lvm")) {
            create("agents/" + agent + ".sh");
        }
        String text = expanded("""
                <cluster name='c' config_version='1'><clusternodes><clusternode name='a' nodeid='1'/>
                  <clusternode name='b' nodeid='2'><fence><method name='m'><device name='p'/></method></fence>
                  </clusternode></clusternodes>
                  <fencedevices><fencedevice name='p' agent='fence_p'/><fencedevice name='unused' agent='fence_u'/>
                  </fencedevices>
                  <rm><resources><fs name='other' mountpoint='ROOT/shared'/><ocf name='o' provider='x' type='Y'/>
                  </resources><service name='s'>%s</service></rm></cluster>""".formatted(resources));
        var config = ClusterConfig.despiteErrors(ClusterFile.parse(text.getBytes(UTF_8)).root().orElseThrow());
        return Inspection.of(config, "a", new Paths(root), new MissingPrograms(
                new InstalledAgents(root.resolve("agents")), new OcfFolder(root), new AgentCatalogue(List.of(root))));
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            <script file='ROOT/job'/>                     | job                     |
            <script file='ROOT/job'/>                     | x                       | ROOT/job
            <script file='ROOT/job'/>                     | job>job                 | ROOT/job
            <script file='ROOT/shared/job'/>              | x                       |
            <script file='ROOT/bin/job'/>                 | bin>shared/bin          |
            <lvm/><fs device='/dev/no'/><script file='ROOT/job'/> | x               | ROOT/job
            <netfs mountpoint='ROOT/a/b'/>                | a                       | directory ROOT/a/b
            <netfs mountpoint='ROOT/shared/b'/>           | shared/b                |
            <ocf ref='o'/>                                | x                       | resource agent ocf:x:Y
            """)
    void findsWhatAServiceLacks(String resources, String files, String lacks) throws IOException {
        assertThat(inspect(resources, files).lacks()).isEqualTo(lacks == null ? List.of()
                : List.of(new NodeReadiness.Finding("service:s", expanded(lacks))));
    }

    @ParameterizedTest(name = "{1} with {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            0 | <script file='/etc/init.d/db'/> | LIB/db.service
            1 | <script file='/etc/init.d/db'/> | ETC/multi-user.target.wants/db.service
            0 | <script file='/etc/init.d/db'/> | ETC/multi-user.target.wants/db.service ETC/db.service>/dev/null
            1 | <script file='/etc/init.d/al'/> | ETC/multi-user.target.wants/db.service LIB/al.service>db.service
            1 | <script file='/etc/init.d/db'/> | etc/rc3.d/S20db
            1 | <script file='/etc/init.d/db'/> | etc/init.d/rc3.d/S20db etc/rc.d>init.d
            1 | <script file='/etc/rc.d/db'/>   | ETC/multi-user.target.wants/db.service
            0 | <script file='/etc/init.d/db'/> | etc/rc3.d/K20db etc/rc3.d/S20dbus
            0 | <script file='/etc/init.d/db'/> | etc/rc3.d/S20db LIB/db.service run/systemd/system/x
            1 | <script file='/etc/init.d/db'/> | GEN.late/multi-user.target.wants/db.service
            1 | <vm name='g'/>                  | etc/libvirt/qemu/autostart/g.xml
            1 | <fs mountpoint='/a b/'/>        | etc/fstab=/dev/x+/a\\040b+ext4+defaults
            0 | <fs mountpoint='/a'/>           | etc/fstab=/dev/x+/a+ext4+ro,noauto
            1 | <clusterfs mountpoint='/a'/>    | etc/fstab=/dev/x+/b+gfs2+_netdev
            0 | <clusterfs mountpoint='/a'/>    | etc/fstab=/dev/x+/a+gfs2+noauto
            0 | <clusterfs mountpoint='/a'/>    | etc/fstab=/dev/x+/a+ocfs2+_netdev
            1 | <clusterfs mountpoint='/a' fstype='gfs2'/> | etc/fstab=/dev/x+/a+auto+defaults
            0 | <fs mountpoint='/a'/>           | etc/fstab=#/dev/x+/a+ext4+defaults
            """)
    void findsWhatStartsAtBoot(int found, String resources, String files) throws IOException {
        assertThat(inspect(resources, files).atBoot()).hasSize(found);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
            0 | run/systemd/system/x                                          | the guard holds both
            2 | x                                                             | the node has no systemd
            2 | run/systemd/system/x ETC/quorate-boot-guard.service>/dev/null | the guard is masked
            """)
    void whatTheGuardHoldsDoesNotStartAtBoot(int found, String files, String because) throws IOException {
        create("etc/cluster/x etc/rc3.d/S20db etc/fstab=/dev/x+/a+ext4+defaults"
                + " LIB/sysinit.target.wants/quorate-boot-guard.service");
        new BootList(List.of("unit db.service", "mount /a")).store(new Paths(root));
        assertThat(inspect("<script file='/etc/init.d/db'/><fs mountpoint='/a'/>", files).atBoot()).as(because)
                .hasSize(found);
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            <script file='ROOT/job'/>        | job=#!/bin/sh+-e        |
            <script file='ROOT/job'/>        | job=#!+ROOT/no+-e       | ROOT/job needs the interpreter ROOT/no
            <script file='ROOT/job'/>        | job/inside              | ROOT/job is not an executable file
            <script file='/etc/passwd'/>     | x                       | /etc/passwd is not an executable file
            <script file='ROOT/shared/job'/> | shared/job/inside       |
            """)
    void findsWhatWouldFailInAStart(String resources, String files, String why) throws IOException {
        assertThat(inspect(resources, files).obstacles()).map(Obstacle::why)
                .isEqualTo(why == null ? List.of() : List.of(expanded(why)));
    }

    @Test
    void missesOnlyTheFenceAgentsThatItWouldRun() throws IOException {
        assertThat(inspect("", "x").fencing()).map(FenceReply.FailedCheck::why)
                .containsExactly("a has no fence agent fence_p");
        assertThat(inspect("", "fence_p").fencing()).isEmpty();
    }
}
