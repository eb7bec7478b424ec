package org.quorate.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.validation.KernelRules;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;

/** When a cluster gets the kernel's lock manager, and what the validator says of it. */
class KernelLockingTest {
    private static final String GFS2 = "<rm><service name='s'><clusterfs MOUNT fstype='gfs2'/></service></rm>";

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        false | <rm/>
        false | <dlm kernel='0'/>
        false | <dlm kernel='yes'/>
        true  | <dlm kernel='1'/>
        true  | <rm><service name='s'><clusterfs MOUNT/></service></rm>
        true  | <rm><service name='s'><ip address='10.0.0.1'><ClusterFS MOUNT fstype='gfs2'/></ip></service></rm>
        true  | <dlm kernel='0'/><rm><resources><clusterfs MOUNT/></resources></rm>
        false | <rm><resources><clusterfs MOUNT fstype='ocfs2'/></resources><vm name='v'><clusterfs ref='m'/></vm></rm>
        """)
    void isWantedByGfs2OrByTheAttribute(boolean wanted, String sections) {
        var locking = KernelLocking.of(config("c", "POWER", sections));
        assertThat(locking.wanted()).isEqualTo(wanted);
        assertThat(locking.isOn()).isEqualTo(wanted);
        assertThat(locking.refusal()).isEmpty();
    }

    @ParameterizedTest(name = "{1}, {2}, {3}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # the error         | cluster | in the last node                  | further sections
        ""                  | c       | POWER                             | ""
        ""                  | c       | ""                                | <fence_daemon watchdog='/dev/watchdog'/>
        kernel-unfenced     | c       | ""                                | ""
        kernel-unfenced     | c       | <fence><method name='1'/></fence> | ""
        kernel-unfenced     | c       | MANUAL                            | ""
        kernel-altname      | c       | POWER<altname name='b'/>          | ""
        kernel-cluster-name | a:b     | POWER                             | ""
        kernel-cluster-name | a/b     | POWER                             | ""
        kernel-cluster-name | a b     | POWER                             | ""
        """)
    void dlmdAndTheValidatorRefuseTheSameButTheClusterStillStarts(String code, String name, String node, String more) {
        var refusal = KernelLocking.of(config(name, node, more + GFS2)).refusal();
        var errors = validation(name, node, more + GFS2).problems().stream().filter(Problem::isError).toList();

        assertThat(String.join(" ", errors.stream().map(Problem::code).toList())).isEqualTo(code);
        assertThat(refusal).isEqualTo(errors.stream().findFirst().map(one -> one.what() + "; " + one.remedy()));
        assertThat(KernelLocking.of(config(name, node, more)).refusal()).as("without GFS2").isEmpty();
        assertThat(validation(name, node, more).problems()).noneMatch(one -> one.code().startsWith("kernel-"));
    }

    @Test
    void aFileSystemWithoutATypeMayBeOcfs2() {
        assertThat(KernelLocking.of(config("c", "", GFS2.replace("fstype='gfs2'", ""))).refusal().orElseThrow())
                .endsWith("give it fstype=\"ocfs2\" instead");
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        warning kernel-cluster-name     | a.b | <clusterfs MOUNT/>
        error mount-unlocked            | c   | <clusterfs MOUNT options='noatime,localflocks'/>
        ""                              | c   | <clusterfs MOUNT fstype='ocfs2' options='localflocks'/>
        warning kernel-off              | c   | <ocf name='o' type='Filesystem' fstype='gfs2'/>
        warning kernel-off              | c   | <ocf name='o' type='LVM-activate' vg_access_mode='lvmlockd'/>
        ""                              | c   | <ocf name='o' type='LVM-activate' vg_access_mode='system_id'/>
        """)
    void checksTheResources(String finding, String name, String resource) {
        var problems = validation(name, "POWER", "<rm><service name='s'>" + resource + "</service></rm>").problems();
        assertThat(String.join(", ", problems.stream().filter(one -> one.code().matches("kernel-.*|mount-.*"))
                .map(one -> one.severity() + " " + one.code()).toList())).isEqualTo(finding);
    }

    @Test
    void anUpdateThatRemovesGfs2KeepsItsRules() {
        var now = config("c", "POWER", GFS2);
        var secondLink = config("c", "POWER<altname name='b'/>", "");

        assertThat(KernelRules.dangers(now, secondLink, true)).singleElement().asString()
                .contains("may still be in use");
        assertThat(KernelRules.dangers(now, config("c", "POWER", ""), true)).isEmpty();
        assertThat(KernelRules.dangers(config("c", "POWER", ""), secondLink, true)).as("in a later update").hasSize(1);
        assertThat(KernelRules.dangers(secondLink, secondLink, true)).as("once it was forced").isEmpty();
        assertThat(KernelRules.dangers(config("c", "POWER", ""), secondLink, false)).isEmpty();
    }

    /** The configuration with which the daemons start. */
    private static ClusterConfig config(String name, String lastNode, String sections) {
        return ClusterConfig.read(file(name, lastNode, sections)).toStart().config().orElseThrow();
    }

    private static ClusterValidation validation(String name, String lastNode, String sections) {
        return ClusterValidation.of(ClusterFile.parse(file(name, lastNode, sections)));
    }

    private static byte[] file(String name, String lastNode, String sections) {
        return """
                <cluster name='%s' config_version='1'><clusternodes>
                <clusternode name='n1' nodeid='1'>POWER</clusternode>
                <clusternode name='n2' nodeid='2'>POWER</clusternode>
                <clusternode name='n3' nodeid='3'>%s</clusternode></clusternodes>
                <fencedevices><fencedevice name='p' agent='fence_virsh'/><fencedevice name='m' agent='fence_manual'/>
                </fencedevices>%s</cluster>""".formatted(name, lastNode, sections)
                .replace("POWER", "<fence><method name='1'><device name='p'/></method></fence>")
                .replace("MANUAL", "<fence><method name='1'><device name='m'/></method></fence>")
                .replace("MOUNT", "name='m' mountpoint='/m' device='/dev/sdb'").getBytes(UTF_8);
    }
}
