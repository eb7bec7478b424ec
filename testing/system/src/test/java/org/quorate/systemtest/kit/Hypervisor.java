package org.quorate.systemtest.kit;

import java.time.Duration;
import org.quorate.demo.site.Site;

/** The libvirt host of the guides, 192.168.100.11: a real sshd, and a virsh that operates the site's power switch. */
public final class Hypervisor {
    /** Its root's keys, as the machines see the file. */
    public static final String AUTHORIZED_KEYS = "/srv/shared/authorized_keys";

    private Hypervisor() {}

    /** Starts it at the client's station. It ends with the site. */
    public static void start(Site site) {
        Needs.programs("/usr/sbin/sshd");
        site.client().run(Duration.ofSeconds(60), "unshare", "--mount", "sh",
                Build.HOME + "/testing/system/src/test/site/guides/hypervisor/start.sh").text();
    }

    /** Runs virsh there, as a person would, and returns its output. */
    public static String virsh(Site site, String command, String domain) {
        return site.client().run(Duration.ofSeconds(60), "/run/hypervisor/virsh", command, domain).text();
    }
}
