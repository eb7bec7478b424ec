package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.host.LocalHost;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.essential.EssentialsLookup;

/** On a made-up node n1: its root is a logical volume on sda2, and /boot is sda1. */
class EssentialFindingsTest {
    private static final Map<String, List<String>> NAMES = Map.of("n1", List.of("10.0.0.1"),
            "n2", List.of("10.0.0.2", "fd00::2"), "n2b", List.of("10.1.0.2"), "pdu", List.of("10.0.0.9"));
    private static final LocalHost.Resolver HOSTS =
            name -> NAMES.getOrDefault(name, List.of()).stream().map(InetAddress::ofLiteral).toList();

    @TempDir
    private Path root;

    @BeforeEach
    void makeTheMachine() throws IOException {
        write("proc/self/mountinfo", """
                1 0 253:0 / / rw - ext4 /dev/mapper/my--os-root rw
                2 1 8:1 / /boot rw shared:1 - ext4 /dev/sda1 rw
                3 1 8:16 / /srv rw - ext4 /dev/sdb rw
                4 1 8:32 / /data rw - ext4 /dev/sdc rw
                """);
        Map.of("8:0", "sda", "8:1", "sda/sda1", "8:2", "sda/sda2", "8:16", "sdb", "8:32", "sdc", "253:0", "dm-0")
                .forEach((number, device) -> {
                    write("sys/devices/" + device + "/dev", number);
                    link("sys/dev/block/" + number, "../../devices/" + device);
                });
        write("sys/devices/sda/sda1/partition", "1");
        write("sys/devices/sda/sda2/partition", "2");
        write("sys/devices/dm-0/dm/name", "my--os-root");
        write("sys/devices/dm-0/dm/uuid", "LVM-x");
        link("sys/devices/dm-0/slaves/sda2", "../../sda/sda2");
        link("var/lib/cluster", "/data/cluster");
        link("logs", "var/log");
        link("opt/ha", "../etc/init.d/cman");
        link("etc/systemd/system/ha.service", "/usr/lib/systemd/system/rgmanager.service");
        write("usr/sbin/blkid", "#!/bin/sh\nprintf '%s\\n' DEVNAME=/dev/sda1 'LABEL=my\\ boot' UUID=12ab-34cd\n");
        assertThat(root.resolve("usr/sbin/blkid").toFile().setExecutable(true)).isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        ip address='10.0.0.2'                           | the address of node n2
        IP address='10.0.0.1/24'                        | the address of node n1
        ip address='FD00:0::0002/64'                    | the address of node n2
        ip address='::ffff:10.0.0.2'                    | the address of node n2
        ip address='10.1.0.2'                           | node n2 on the second link
        ip address='10.0.0.9'                           | fence device power
        ip address='10.0.0.12'                          | fence device board
        ip address='fd00::7'                            | the arbiter
        ocf name='a' type='IPaddr2' ip='10.0.0.2'       | the address of node n2
        ocf name='a' type='IPv6addr' ipv6addr='fd00::2' | the address of node n2
        fs name='a' device='/dev/my-os/root'            | holds / of node n1
        fs name='a' device='/dev/mapper/my--os-root'    | holds / of node n1
        fs name='a' device='/dev/sda2'                  | holds / of node n1
        fs name='a' device='/dev/sda'                   | holds / of node n1
        fs name='a' device='/dev/sdc'                   | holds /var/lib/cluster of node n1
        clusterfs name='a' device='LABEL=my boot'       | holds /boot of node n1
        fs name='a' device='/dev/disk/by-uuid/12AB-34CD' | holds /boot of node n1
        fs name='a' device='12ab-34cd'                  | holds /boot of node n1
        lvm name='a' vg_name='my-os' lv_name='x'        | holds / of node n1
        ocf name='a' type='LVM-activate' vgname='my-os' | holds / of node n1
        netfs name='a' mountpoint='/var/'               | a system directory
        fs name='a' mountpoint='/srv/../etc'            | a system directory
        fs name='a' mountpoint='/logs'                  | leads to /var/log
        ocf name='a' type='Filesystem' directory='/'    | a system directory
        systemd name='a' unit='rgmanager'               | the cluster software
        systemd name='a' unit='quorate.target'          | the cluster software
        systemd name='a' unit='ha'                      | leads to rgmanager.service
        systemd name='a' unit='dbus.socket'             | the operating system
        systemd name='a' unit='-.mount'                 | a system directory
        systemd name='a' unit='var-log.mount'           | a system directory
        script name='a' file='/etc/rc.d/init.d/cman'    | the cluster software
        script name='a' file='/etc/rc.d/fenced'         | the cluster software
        script name='a' file='/etc/init.d/rc3.d/S21ccsd' | the cluster software
        script name='a' file='/opt/ha'                  | leads to /etc/init.d/cman
        """)
    void refusesWhatANodeLivesOn(String resource, String whose) {
        assertThat(problems(cluster("", resource), Optional.empty())).singleElement().matches(Problem::isError)
                .extracting(Problem::what).asString().contains(whose);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        ~~              | ip address='10.0.0.20'
        ~~              | fs name='a' device='/dev/sdb' mountpoint='/var/lib/mysql'
        ~~              | fs name='a' device='/dev/my-os/data' mountpoint='/home'
        ~~              | lvm name='a' vg_name='my'
        ~~              | script name='a' file='/opt/app/network'
        ~~              | systemd name='a' unit='luci'
        ~~              | systemd name='a' unit='srv-www.mount'
        domain='second' | fs name='a' device='/dev/sda' mountpoint='/srv'
        """)
    void acceptsAnythingElse(String service, String resource) {
        assertThat(problems(cluster(service, resource), Optional.empty())).isEmpty();
        assertThat(EssentialFindings.byService(cluster(service, resource), survey(HOSTS))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '~', value = {"systemd name='a' unit='ssh'", "script name='a' file='/etc/init.d/sshd'"})
    void onlyWarnsOfSsh(String resource) {
        assertThat(problems(cluster("", resource), Optional.empty())).singleElement()
                .matches(one -> one.severity() == Problem.Severity.WARNING && !one.isMistake());
    }

    @Test
    void aMistakeOfTheActiveFileBlocksNoUpdate() {
        var draft = cluster("", "ip address='10.0.0.2'/><ip address='10.0.0.1'");

        assertThat(problems(draft, Optional.of(cluster("", "ip address='10.0.0.2'")))).extracting(Problem::severity)
                .containsExactly(Problem.Severity.WARNING, Problem.Severity.ERROR);
    }

    @Test
    @Timeout(30)
    void aDeadNameServerHoldsUpNothingAndLosesNoAddress() {
        var answers = new Semaphore(NAMES.size());
        var asked = new AtomicInteger();
        var survey = survey(name -> {
            asked.incrementAndGet();
            answers.acquireUninterruptibly();
            return HOSTS.addresses(name);
        });
        var cluster = cluster("", "ip address='10.0.0.2'");

        for (int round = 0; round < 3; round++) {
            assertThat(EssentialFindings.byService(cluster, survey)).hasSize(1);
        }
        assertThat(asked).as("a look-up that hangs is not repeated").hasValue(2 * NAMES.size());
        answers.release(NAMES.size());
    }

    private List<Problem> problems(Element cluster, Optional<Element> active) {
        return EssentialFindings.problems(cluster, () -> active, survey(HOSTS));
    }

    private EssentialsLookup survey(LocalHost.Resolver resolver) {
        return new EssentialsLookup(root, resolver, Duration.ofSeconds(2), Optional.of("n1"));
    }

    private static Element cluster(String service, String resource) {
        return ClusterFile.parse("""
                <cluster name='c' config_version='1'><quorumd arbiter='[fd00::7]:99'/>
                  <clusternodes><clusternode name='n1' nodeid='1'/><clusternode name='n2' nodeid='2'>
                    <altname name='n2b'/><fence><method name='m'><device name='board' ip='10.0.0.12'/></method></fence>
                  </clusternode></clusternodes>
                  <fencedevices><fencedevice name='power' agent='fence_apc' ipaddr='pdu'/></fencedevices>
                  <rm><failoverdomains><failoverdomain name='second' restricted='1'><failoverdomainnode name='n2'/>
                    </failoverdomain></failoverdomains><service name='s' %s><%s/></service></rm>
                </cluster>""".formatted(service, resource).getBytes(UTF_8)).root().orElseThrow();
    }

    private void write(String file, String text) {
        try {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), text);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private void link(String file, String target) {
        try {
            Files.createDirectories(root.resolve(file).getParent());
            Files.createSymbolicLink(root.resolve(file), Path.of(target));
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }
}
