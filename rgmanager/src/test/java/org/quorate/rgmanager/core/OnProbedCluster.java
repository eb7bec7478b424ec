package org.quorate.rgmanager.core;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import org.junit.jupiter.params.Parameter;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.rule.AgentExit;

/** Three nodes with one service, whose probes a test can make succeed on any node. */
abstract class OnProbedCluster {
    static final String DOMAINS = """
            <failoverdomains><failoverdomain name='all' ordered='1' nofailback='1'>
              <failoverdomainnode name='n1' priority='1'/><failoverdomainnode name='n3' priority='2'/>
              <failoverdomainnode name='n2' priority='3'/></failoverdomain>
              <failoverdomain name='pair' restricted='1' ordered='1'><failoverdomainnode name='n1' priority='1'/>
              <failoverdomainnode name='n2' priority='2'/></failoverdomain>
              <failoverdomain name='third' restricted='1'><failoverdomainnode name='n3'/></failoverdomain>
            </failoverdomains>""";
    static final String DISK = "<fs name='disk' device='/dev/sdb'/>";
    static final String APP = "<script name='app'/>";
    static final String WEB = "<ocf name='web' provider='test' type='Web'/>";
    static final ServiceName A = ServiceName.parse("a");

    @Parameter
    boolean central;
    ServiceWorld cluster;
    World world;

    static String service(String domain, String content) {
        return DOMAINS + "<service name='a' domain='" + domain + "'>" + content + "</service>";
    }

    void create(String services) {
        cluster = new ServiceWorld(central, services);
        world = cluster.world;
        world.identities.put("probe fs:disk", "uuid=shared");
    }

    void boot(String services) {
        create(services);
        cluster.pass(30);
        world.calls.clear();
    }

    void mountOnThird(String identity) {
        world.exitCodes.put("probe fs:disk on 3", AgentExit.MISPLACED);
        world.identities.put("probe fs:disk on 3", identity);
    }

    /** The node on which the service has started after a power cut of n1; 0 for none. */
    int afterPowerCut() {
        world.node(1).staysOff = true;
        world.crash(world.node(1));
        cluster.pass(60);
        return owner();
    }

    int owner() {
        var record = cluster.why("a").record();
        return record.is(STARTED) ? record.owner() : 0;
    }
}
