package org.quorate.config.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;

/** The validator refuses what would put an exclusive object on several nodes. O stands for an OCF resource's type. */
class ExclusiveRulesTest {
    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # the error        | in a service with instances
        ""                 | <clusterfs MOUNT/>
        ""                 | <clusterfs MOUNT fstype='gfs' options=''/>
        ""                 | <clusterfs MOUNT fstype='gfs2' options='lockproto=lock_dlm,noatime'/>
        ""                 | <clusterfs MOUNT fstype='ocfs2'/>
        mount-type         | <clusterfs MOUNT fstype='ext4'/>
        mount-type         | <clusterfs MOUNT fstype='gfs2,ext4'/>
        mount-type         | <ClusterFS MOUNT fstype='xfs'/>
        mount-type         | <primary><clusterfs MOUNT fstype='xfs'/></primary>
        mount-type         | <netfs name='n' mountpoint='/n' host='dev' export='sdb' fstype='ext4'/>
        mount-unlocked     | <clusterfs MOUNT fstype='gfs2' options='rw,lockproto=lock_nolock'/>
        mount-unlocked     | <clusterfs MOUNT options='nocluster'/>
        instance-exclusive | <FS MOUNT/>
        instance-exclusive | <service name='inner'><Ip address='10.0.0.1'/></service>
        instance-exclusive | <PRIMARY><lvm name='l' vg_name='vg'/></PRIMARY>
        instance-exclusive | <drbd name='d' resource='r0'/>
        instance-exclusive | <clusterfs MOUNT><nfsserver name='n'/></clusterfs>
        ""                 | <O='Filesystem' device='/dev/sdb' fstype='gfs2'/>
        ""                 | <O='Filesystem' device='/srv/a' fstype='none' options='bind'/>
        ""                 | <O='Filesystem' device='mgs@tcp:/big' fstype='lustre'/>
        ""                 | <O='Filesystem' device='//filer/share'/>
        instance-exclusive | <O='Filesystem' device='/dev/sdb' fstype='none'/>
        instance-exclusive | <O='Filesystem' device='/dev/sdb' fstype='lustre'/>
        instance-exclusive | <O='Filesystem' device='//dev/sdb' fstype='ext4'/>
        instance-exclusive | <O='Filesystem' device='/dev/sdb' fstype='gfs2' options='lockproto=lock_nolock'/>
        instance-exclusive | <O='Filesystem' device='/dev/sdb' fstype='ext4' force_clones='true'/>
        ""                 | <O='LVM-activate' vgname='vg' vg_access_mode='lvmlockd' activation_mode='shared'/>
        instance-exclusive | <O='LVM-activate' vgname='vg' vg_access_mode='system_id' activation_mode='shared'/>
        ""                 | <O='Raid1' raiddev='/dev/md0' force_clones='true'/>
        instance-exclusive | <O='mdraid' md_dev='/dev/md0'/>
        ""                 | <O='iscsi' target='iqn.2026-01.example:a'/>
        instance-exclusive | <O='iSCSITarget' iqn='iqn.2026-01.example:a'/>
        instance-exclusive | <O='awsvip' secondary_private_ip='10.0.0.1'/>
        instance-exclusive | <O='VirtualDomain' config='/a.xml' nic='lo'/>
        """)
    void refusesInstancesOfAnExclusiveObject(String code, String content) {
        assertThat(codes("<service name='a' instances='all'>" + content + "</service>")).isEqualTo(code);
    }

    @ParameterizedTest(name = "{1} beside {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # refused | in one service                      | in another
          true    | <fs MOUNT/>                         | <O='Filesystem' device='/dev//vg/a-b'/>
          true    | <fs MOUNT/>                         | <O='Filesystem' device='/dev/mapper/vg-a--b'/>
          true    | <O='Filesystem' device='-L data'/>  | <fs name='f' mountpoint='/f' device='data'/>
          true    | <clusterfs MOUNT/>                  | <fs name='f' mountpoint='/f' device='/dev/mapper/vg-a--b'/>
          true    | <fs MOUNT/>                         | <O='Filesystem' device='/dev/vg/a-b' fstype='gfs2'/>
          true    | <clusterfs MOUNT/>                  | <O='Filesystem' device='/dev/vg/a-b' fstype='xfs'/>
          true    | <clusterfs MOUNT/><fs MOUNT/>       | <script ref='s'/>
          false   | <clusterfs MOUNT/>                  | <O='Filesystem' device='/dev/vg/a-b' fstype='gfs2'/>
          false   | <clusterfs MOUNT/>                  | <fs name='f' mountpoint='/f' device='/dev/vg/a'/>
          true    | <ip address='fd00::1/64'/>          | <O='IPv6addr' ipv6addr='FD00:0::01'/>
          true    | <ip address='10.0.0.1/24'/>         | <ip address='10.0.0.1'/>
          false   | <ip address='10.0.0.1'/>            | <O='IPaddr2' ip='10.0.0.1' nic='lo'/>
          false   | <ip address='10.0.0.1'/>            | <O='awsvip' secondary_private_ip='10.0.0.1'/>
          true    | <lvm name='a' vg_name='g'/>         | <lvm name='b' vg_name='g'/>
          true    | <lvm name='a' vg_name='g'/>         | <lvm name='b' vg_name='g' lv_name='x'/>
          true    | <lvm name='a' vg_name='g' lv_name='x'/> | <O='LVM' volgrpname='g'/>
          false   | <lvm name='a' vg_name='g' lv_name='x'/> | <lvm name='b' vg_name='g' lv_name='y'/>
          true    | <vm name='app'/>                    | <O='VirtualDomain' config='/etc/libvirt/qemu/app.xml'/>
          true    | <ocf ref='pool'/>                   | <ocf ref='pool'/>
          false   | <script ref='s'/>                   | <script ref='s'/>
        """)
    void refusesAnExclusiveObjectInTwoServices(boolean refused, String one, String other) {
        assertThat(codes("<resources><script name='s' file='/s'/><ocf name='pool' provider='p' type='ZFS' pool='z'/>"
                + "</resources><service name='a'>" + one + "</service><service name='b'>" + other + "</service>"))
                .isEqualTo(refused ? "exclusive-shared" : "");
    }

    @Test
    void checksDefaultsAndSharedDefinitions() {
        assertThat(errors("<resource-defaults><clusterfs options='lock_nolock'/></resource-defaults>\n"
                + "<resources><clusterfs MOUNT fstype='ext4'/></resources>")).extracting(Problem::code)
                .containsExactly("mount-unlocked", "mount-type");
    }

    private static String codes(String rm) {
        return String.join(" ", errors(rm).stream().map(Problem::code).toList());
    }

    private static List<Problem> errors(String rm) {
        String document = """
                <cluster name='c' config_version='1'><clusternodes><clusternode name='n1' nodeid='1'/>
                <clusternode name='n2' nodeid='2'/><clusternode name='n3' nodeid='3'/></clusternodes><rm>%s</rm>
                <fence_daemon watchdog='/dev/watchdog'/></cluster>"""
                .formatted(rm.replace("<O=", "<ocf name='o' provider='heartbeat' type=")
                        .replace("MOUNT", "name='m' mountpoint='/m' device='/dev/vg/a-b'"));
        return ClusterValidation.of(ClusterFile.parse(document.getBytes(UTF_8))).problems().stream()
                .filter(Problem::isError).toList();
    }
}
