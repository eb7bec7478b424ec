package org.quorate.tools.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.cloned;
import static org.quorate.tools.pacemaker.CibText.group;
import static org.quorate.tools.pacemaker.CibText.location;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.monitored;
import static org.quorate.tools.pacemaker.CibText.order;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;
import static org.quorate.tools.pacemaker.CibText.with;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How GFS2, shared LVM and their lock daemons are imported. */
class SharedStorageTest {
    private static final String INTERLEAVED = meta("interleave=true");
    private static final String DLM = monitored("dlm", "ocf:pacemaker:controld");
    private static final String LVMLOCKD = monitored("lvmlockd", "ocf:heartbeat:lvmlockd");
    private static final String LOCKING = cloned("locking-clone", INTERLEAVED, group("locking", DLM, LVMLOCKD));
    private static final String FILES = gfs2("device=/dev/vg/lv|directory=/srv");

    private static String gfs2(String pairs) {
        return monitored("fs", "ocf:heartbeat:Filesystem", parameters("fstype=gfs2|" + pairs));
    }

    private static String volume(String mode) {
        return primitive("lv", "ocf:heartbeat:LVM-activate",
                parameters("vgname=vg|lvname=lv|vg_access_mode=lvmlockd|activation_mode=" + mode));
    }

    @Test
    void aVolumeGroupThatFollowsTheLockingGroupBecomesOneService() {
        var result = CibText.of(LOCKING, cloned("vg-clone", INTERLEAVED, group("vg", volume("shared"), FILES)),
                        app("web"))
                .constraints(order("locking-clone", "vg-clone"), with("vg-clone", "locking-clone"),
                        order("vg-clone", "web"), with("web", "vg-clone")).imported();

        assertThat(result.status()).isZero();
        assertThat(result.services()).containsExactly("vg-clone instances=all (lv(fs))",
                "web with=service:vg-clone (web)");
        assertThat(result.elements("dlm")).containsExactly("dlm kernel=1");
        assertThat(result.err()).contains("enable and start lvmlockd.service", "on all nodes before Quorate starts")
                .containsOnlyOnce("experimental").doesNotContain("not read");
    }

    @Test
    void theLockDaemonsVanishFromAGroupWithTheStorage() {
        var result = CibText.of(cloned("cl", INTERLEAVED, group("g", DLM, LVMLOCKD, volume("shared"), FILES)))
                .constraints(location("cl", "n3", "-INFINITY")).imported();

        assertThat(result.status()).isZero();
        assertThat(result.services()).singleElement().asString().matches("cl instances=all domain=\\S+ .lv.fs..");
    }

    @Test
    void gfs2OnAPlainDiskNeedsNoDlmElementAndGetsOnlyItsOwnCheck() {
        var result = CibText.of(cloned("dlm-clone", DLM),
                        cloned("fs-clone", gfs2("device=-U 12ab|directory=/srv|options=noatime|run_fsck=no")))
                .constraints(order("dlm-clone", "fs-clone"), with("fs-clone", "dlm-clone")).imported();

        assertThat(result.services()).containsExactly("fs-clone instances=all (fs)");
        assertThat(result.elements("dlm", "clusterfs")).containsExactly("clusterfs name=fs device=UUID=12ab"
                + " mountpoint=/srv fstype=gfs2 options=noatime force_unmount=1"
                + " [action name=status interval=10s depth=0] [action name=status interval=0 depth=10]"
                + " [action name=status interval=0 depth=20]");
        assertThat(result.err()).contains("experimental", "no counterpart for run_fsck");
    }

    @Test
    void anExclusiveVolumeStaysOnOneNode() {
        String ext4 = primitive("fs", "ocf:heartbeat:Filesystem", parameters("fstype=ext4|device=/dev/vg/lv"));
        var result = CibText.of(LOCKING, group("g", volume("exclusive"), ext4))
                .constraints(order("locking-clone", "g"), with("g", "locking-clone")).imported();
        assertThat(result.services()).containsExactly("g (lv(fs))");
        assertThat(result.elements("dlm")).containsExactly("dlm kernel=1");

        assertThat(CibText.of(LOCKING, cloned("c", volume("exclusive"))).imported().kinds("lv"))
                .containsExactly("left out");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            a ban;          ;                    dlm-clone instances=all domain=
            an order;       ;                    dlm-clone instances=all depend=service:iscsi-clone
            a stop;         target-role=Stopped; dlm-clone instances=all autostart=0
            fewer copies;   clone-max=2;         dlm-clone instances=2
            """)
    void aRuleForALockDaemonStillHoldsForWhatFollowsIt(String rule, String options, String service) {
        var cib = CibText.of(cloned("dlm-clone", meta(options == null ? "" : options), DLM),
                        cloned("lvmlockd-clone", LVMLOCKD), cloned("fs-clone", FILES),
                        cloned("iscsi-clone", app("iscsi")))
                .constraints(with("lvmlockd-clone", "dlm-clone"), with("fs-clone", "lvmlockd-clone"),
                        rule.equals("a ban") ? location("dlm-clone", "n3", "-INFINITY") : "",
                        rule.equals("an order") ? order("iscsi-clone", "dlm-clone") : "");
        var result = cib.imported();

        assertThat(result.services().getFirst()).startsWith(service);
        assertThat(result.services().get(1)).contains("with=service:dlm-clone");
        assertThat(result.services().get(2)).contains("with=service:lvmlockd-clone");
        assertThat(result.out()).contains("type=\"Dummy\"").doesNotContain("type=\"controld\"", "type=\"lvmlockd\"");
    }

    @ParameterizedTest
    @CsvSource({"Filesystem, fstype=ocfs2", "LVM-activate, vg_access_mode=clvmd", "clvm, ''",
        "Filesystem, fstype=gfs2|device=/dev/sdb|directory=/srv|options=lockproto=lock_nolock",
        "Filesystem, fstype=gfs2|device=/dev/sdb|directory=/srv|options=localflocks"})
    void leavesOutOtherSharedStorageAndThenNeedsNoLocks(String agent, String pairs) {
        var result = CibText.of(cloned("c", group("g", DLM, primitive("x", "ocf:heartbeat:" + agent,
                parameters(pairs))))).imported();
        assertThat(result.kinds("x")).containsExactly("left out");
        assertThat(result.elements("dlm", "service")).isEmpty();
        assertThat(result.err()).doesNotContain("experimental");
    }

    @Test
    void dropsTheSecondLink(@TempDir Path folder) throws IOException {
        Path corosync = Files.writeString(folder.resolve("corosync.conf"), """
                totem {
                    cluster_name: shop
                }
                nodelist {
                    node {
                        name: n1
                        ring1_addr: n1-b
                    }
                }
                """);
        var result = CibText.of(cloned("c", FILES)).imported(corosync.toString());
        assertThat(result.elements("altname")).isEmpty();
        assertThat(result.elements("clusterfs")).hasSize(1);
        assertThat(result.err()).contains("n1: its second link is not used");
    }

    @Test
    void leavesItOutWhereNothingCanFence() {
        var result = new CibText(1).resources(LOCKING, cloned("c", FILES), app("a")).imported();
        assertThat(result.services()).containsExactly("a (a)");
        assertThat(result.err()).contains("left out: fs: the validator refuses it: GFS2 and shared LVM need fencing");
    }
}
