package org.quorate.systemtest.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.Site;

/** The operating system of the guides' machines, and how a reader adapts a page to it. */
public enum Platform {
    /** This machine's Debian, as the pages assume it. */
    PLAIN,
    /**
     * Debian 13 with bash as /bin/sh, NetworkManager, IPv6 only, the FIPS list of algorithms, LVM's devices file,
     * umask 077, and a user with sudo in place of root.
     */
    HARDENED;

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** A text of a page with this platform's addresses and versions. */
    public String adapted(String text) {
        return this == PLAIN ? text : text.replaceAll("//(192\\.168[.\\d]+)", "//[$1]")
                .replaceAll("(192\\.168[.\\d]+)/24", "$1/64").replaceAll("192\\.168\\.(1[01]0)\\.", "fd77:$1::")
                .replaceAll("\\bip (drill|saddr)", "ip6 $1").replaceAll("15([ /]main)", "17$1")
                .replace(" fence-agents ", " fence-agents-ipmilan ");
    }

    /** A shell line that runs this one as the administrator would. */
    public String asAdministrator(String line) {
        return this == PLAIN ? line : "setpriv --reuid admin --regid admin --init-groups sudo sh -c '"
                + line.replace("'", "'\\''") + "'";
    }

    /** Puts the machines' own files into a folder, and returns it. */
    public Path writeDisk(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (String site : this == PLAIN ? List.of("guides") : List.of("guides", "hardened")) {
            Output.of(LIMIT, List.of("cp", "-a", Build.HOME + "/testing/system/src/test/site/" + site + "/disk/.",
                    folder.toString())).text();
        }
        return folder;
    }

    /** Gives the client and the power switch their addresses. */
    void connect(Site site) {
        String add = "ip address replace %s dev eth0 nodad";
        if (this == HARDENED) {
            site.client().run(LIMIT, "sh", "-c", add.formatted(adapted("192.168.100.2/24"))).text();
            site.module().run(LIMIT, "sh", "-c", add.formatted(adapted("192.168.110.47/24"))).text();
        }
    }
}
