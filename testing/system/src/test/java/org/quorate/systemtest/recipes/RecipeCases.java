package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Needs;

/** The recipes that run on both platforms. */
interface RecipeCases {
    /** Boots two nodes and any further machines, and watches that the unit never runs on two. */
    RecipeSite boot(String name, int machines, String unit) throws Exception;

    @Test
    default void nginxOnASharedDisk() throws Exception {
        Needs.programs("nginx", "mkfs.ext4");
        try (var site = boot("nginx", 2, "nginx.service")) {
            site.createCluster();
            enableAsDebianDoes(site, "nginx");

            site.follow("nginx.md");

            assertOnlyNode2RunsTheUnit(site);
        }
    }

    @Test
    default void tomcatOnTwoBlades() throws Exception {
        Needs.programs("/usr/share/tomcat10/bin/catalina.sh");
        try (var site = boot("tomcat", 2, "tomcat10.service")) {
            site.openFirewall();
            enableAsDebianDoes(site, "tomcat10");

            site.follow("tomcat.md");

            assertOnlyNode2RunsTheUnit(site);
        }
    }

    @Test
    default void twoCloudMachinesWithAnArbiter() throws Exception {
        Needs.programs("nginx", "/usr/lib/postgresql/15/bin/postgres");
        try (var site = boot("cloud", 3, "nginx.service")) {
            site.openFirewall();
            // The real agent must never run: it would call the cloud. A security group replaces the firewall.
            site.machines().everywhere("grep -q '^# Stands in' /usr/sbin/fence_aliyun"
                    + " && nft flush ruleset && : > /etc/nftables.conf");
            enableAsDebianDoes(site, "nginx");

            site.follow("cloud.md");

            assertOnlyNode2RunsTheUnit(site);
            assertThat(site.machines().switched()).containsExactly("blade 1 off", "blade 1 on");
        }
    }

    private static void enableAsDebianDoes(RecipeSite site, String unit) {
        site.machines().everywhere("systemctl enable " + unit);
    }

    static void assertOnlyNode2RunsTheUnit(RecipeSite site) {
        assertThat(site.machines().running()).containsExactly(site.machines().machine(2));
        assertThat(site.machines().twice()).isEmpty();
    }
}
