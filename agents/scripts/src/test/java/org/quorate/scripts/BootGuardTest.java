package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.scripts.LoneSystemd.Hierarchy;
import org.quorate.scripts.Program.Outcome;

/** A real systemd boots with its own generators for fstab and init scripts, and with everything enabled. */
@Tag("system")
class BootGuardTest {
    private static final String MACHINE = """
            cd /run/units
            system=/usr/lib/systemd/system
            cp $system/local-fs.target $system/local-fs-pre.target $system/remote-fs-pre.target .
            mkdir -p /run/root/usr/share /run/etc/cluster /run/etc/init.d /run/etc/rc2.d sysinit.target.wants
            ln -s /run/agents /run/root/usr/share/cluster
            ln -s /etc /run/root/etc
            for name in guard release; do
                sed 's,/bin/sh .*/boot-guard,/usr/bin/env QUORATE_ROOT=/run/root sh /run/agents/boot-guard,' \\
                    /run/agents/quorate-boot-$name.service > quorate-boot-$name.service
            done
            ln -s ../quorate-boot-guard.service sysinit.target.wants
            printf 'Wants=local-fs.target\\nAfter=local-fs.target\\n' >> sysinit.target
            printf 'Wants=multi-user.target\\nAfter=multi-user.target quorate-boot-release.service\\n' >> boot.target
            printf '[Unit]\\nWants=%s\\n' 'web.service api.socket db.service late.service own.service' \\
                > multi-user.target
            printf 'Requires=member.service\\nWants=loose.service\\n' >> multi-user.target
            for name in web api member loose late own; do
                printf '[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nExecStart=/bin/touch /run/ran-%s\\n' $name \\
                    > $name.service
            done
            printf '[Unit]\\nAfter=quorate-boot-release.service\\n' >> late.service
            printf '[Unit]\\nPartOf=db.service\\n' >> member.service
            printf '[Socket]\\nListenStream=/run/api\\n' > api.socket
            printf '[Unit]\\nWants=member.service loose.service own.service\\n[Service]\\nType=oneshot
            RemainAfterExit=yes\\nExecStart=/bin/true\\n' > db.service
            printf '[Service]\\nType=oneshot\\nExecStart=/bin/touch /run/ran-fsck\\n[Unit]\\nDefaultDependencies=no
            After=local-fs-pre.target\\n' > systemd-fsck@.service

            cd /run/etc
            cp -a /etc/passwd /etc/group /etc/os-release /etc/alternatives .
            printf '#!/bin/sh\\ntouch /run/ran-script\\n' > init.d/job
            chmod +x init.d/job
            ln -s ../init.d/job rc2.d/S20job
            ln -s /dev/null /run/disk
            cat > fstab <<'END'
            tmpfs /run/m/data\\040one tmpfs defaults
            /run/m/data\\040one/logs /run/m/logs none bind
            /dev/absent /run/m/absent auto defaults 0 2
            /dev/null /run/m/elsewhere auto defaults 0 2
            tmpfs /run/m/own tmpfs defaults
            END
            touch cluster/cluster.conf
            printf 'format 1\\nwanted loose.service\\n' > cluster/boot-guard-members
            printf '%s\\n' 'format 1' 'device /run/disk' 'mount /run/m/absent' 'mount /run/m/data one' \\
                'unit api.service' 'unit db.service' 'unit job.service' 'unit late.service' 'unit web.service' \\
                'vm guest one' > cluster/boot-guard
            mkdir -p libvirt/qemu/autostart
            ln -s '../guest one.xml' ../own.xml libvirt/qemu/autostart
            mount -o remount,exec /run
            for name in fstab sysv; do
                cp /run/generators/systemd-$name-generator /run/systemd/system-generators
            done
            mount --bind /run/etc /etc
            cd /
            """;

    @Test
    void skipsTheUnitsAndMountsOfServicesOnlyAtBoot(@TempDir Path folder) throws IOException {
        try (var systemd = LoneSystemd.boot(folder, Hierarchy.UNIFIED, MACHINE,
                Program.ETC.resolveSibling("dist/src/main/tree/usr/lib/quorate/boot-guard"),
                Program.ETC.resolve("systemd/quorate-boot-guard.service"),
                Program.ETC.resolve("systemd/quorate-boot-release.service"))) {
            var ranAndMounted = "ls /run | grep ^ran-; findmnt -nlo TARGET | grep ^/run/m/";
            assertThat(systemd.run(ranAndMounted).output()).isEqualTo("ran-own\n/run/m/own\n");
            assertThat(systemd.run("ls /etc/libvirt/qemu/autostart").output()).isEqualTo("own.xml\n");
            assertThat(systemd.run("systemctl is-active local-fs.target multi-user.target api.socket").output())
                    .isEqualTo("active\nactive\ninactive\n");
            assertThat(systemd.run("systemctl --failed --no-legend; find /run/systemd/system -type f"))
                    .isEqualTo(new Outcome(0, ""));

            assertThat(systemd.agent("ready", "web", "QUORATE_ROOT=/run/root")).isEqualTo(new Outcome(0, ""));
            assertThat(systemd.agent("start", "web", "QUORATE_ROOT=/run/root").status()).isZero();
            assertThat(systemd.run(ranAndMounted).output()).as("a start pulls in nothing that was skipped")
                    .isEqualTo("ran-own\nran-web\n/run/m/own\n");
            assertThat(systemd.run("systemctl start job db '/run/m/data one'")).isEqualTo(new Outcome(0, ""));
            assertThat(systemd.run(ranAndMounted).output()).contains("ran-script", "ran-member", "/run/m/data one");

            systemd.run("ln -sf /dev/null /run/units/quorate-boot-guard.service; systemctl daemon-reload");
            assertThat(systemd.agent("ready", "web", "QUORATE_ROOT=/run/root").output()).startsWith("boot ");
        }
    }
}
