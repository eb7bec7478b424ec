package org.quorate.systemtest.gfs2;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.Together;

/** A power cut and an outage of the network. */
abstract class Gfs2Cases extends Gfs2Fixture {
    @Test
    void aHealedOutageRestartsNobodyAndAPowerCutLosesNoRecord() throws Exception {
        boot();

        cutAllLinks();
        Together.forEach(cluster.nodes(), node -> node.links(Links.BOTH));

        print("all write again after the outage", cluster.awaitWriting(cluster.nodes(), Instant.now()));
        cluster.assertNobodyWasRestarted();

        three.powerOff();

        awaitRecoveryFrom(three);
        three.powerOn();
        cluster.judge();
    }
}
