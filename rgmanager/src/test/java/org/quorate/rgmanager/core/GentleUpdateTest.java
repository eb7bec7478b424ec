package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.state.ServicesEffect;

/** An update of an ordinary service restarts nothing that can take the change while it runs. */
class GentleUpdateTest {
    private static final String DOMAIN = "<failoverdomains><failoverdomain name='d'/></failoverdomains>";
    private static final String WEB = """
            <service name="web" recovery="disable"><ip address="10.0.0.1"/>
              <ocf name="w" provider="test" type="Web" %s><script name="inner"/></ocf></service>""";

    private ServiceWorld cluster;

    private void start(String services) {
        cluster = new ServiceWorld(false, services);
        cluster.pass(30);
    }

    /** The agent calls that an update causes, checks aside. */
    private List<String> update(String services) {
        cluster.world.calls.clear();
        cluster.update(services);
        cluster.pass(30);
        return cluster.world.calls.stream().map(ServicesEffect.RunTheAgent::agent)
                .filter(call -> !call.operation().matches("status|monitor"))
                .map(call -> (call.operation() + " " + call.name() + " "
                        + call.environment().getOrDefault("OCF_RESKEY_workers", "")).strip()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"domain='d'", "depend='service:base'", "depend_mode='soft'", "recovery='relocate'",
        "max_restarts='3'", "restart_expire_time='60'", "priority='5'", "autostart='0'", "stop_failure='fence'"})
    void policyIsAddedAndRemovedWithoutAnAgentCall(String attribute) {
        String services = DOMAIN + """
                <service name="base"/><service name="a" %1$s><ip address="10.0.0.1"/></service><vm name="v" %1$s/>
                <service name="db" instances="all" %1$s><db name="pg"/><primary><ip address="10.0.0.2"/></primary>
                </service>""";
        start(services.formatted(""));
        cluster.world.databases.calls.clear();
        assertThat(update(services.formatted(attribute))).isEmpty();
        assertThat(update(services.formatted(""))).isEmpty();
        assertThat(cluster.world.databases.calls).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # a, which runs on n1, gets             | the preview  | its node afterwards
        domain='only2'                          | RESTARTED    | 2
        domain='first2'                         | RECONFIGURED | 1
        depend='service:off'                    | STOPPED      | 0
        depend='service:off' depend_mode='soft' | RECONFIGURED | 1
        exclusive='1'                           | RECONFIGURED | 1
        """)
    void previewSaysWhatANewPolicyDoes(String attribute, ServiceChange.Kind kind, int node) {
        String services = """
                <failoverdomains><failoverdomain name="only2" restricted="1"><failoverdomainnode name="n2"/>
                  </failoverdomain><failoverdomain name="first2"><failoverdomainnode name="n2"/></failoverdomain>
                </failoverdomains>
                <service name="a" %s><ip address="10.0.0.1"/></service><service name="off" autostart="0"/>""";
        start(services.formatted(""));
        cluster.act(ServiceRequest.RELOCATE, "a", 1);
        var preview = cluster.preview(Fixture.configuration(2, 3, services.formatted(attribute)));
        update(services.formatted(attribute));
        assertThat(cluster.nodeOf("a")).as(cluster::story).isEqualTo(node);
        assertThat(preview.getFirst().kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<script name='more'/>"})
    void countedRestartsCountAgainstANewLimit(String added) {
        String service = "<service name='a' recovery='restart-disable' max_restarts='%d' restart_expire_time='1h'>"
                + "<ip address='10.0.0.1'/>%s</service>";
        start(service.formatted(5, ""));
        crash();
        crash();
        update(service.formatted(3, added));
        crash();
        assertThat(cluster.nodeOf("a")).as(cluster::story).isNotZero();
        crash();
        assertThat(cluster.nodeOf("a")).as(cluster::story).isZero();
    }

    private void crash() {
        cluster.world.node(cluster.nodeOf("a")).running.get(ServiceName.parse("a")).remove("service:a/ip:10.0.0.1");
        cluster.pass(20);
    }

    @ParameterizedTest(name = "{0} becomes {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        workers='1'          | workers='2'          | 0 | reload-agent w 2
        port='1'             | port='1' workers='2' | 0 | reload-agent w 2
        port='1' workers='1' | port='1'             | 0 | reload-agent w
        port='1' workers='1' | port='2' workers='2' | 0 | stop inner, stop w 1, start w 2, start inner
        workers='1'          | workers='2'          | 3 | reload-agent w 2, stop inner, stop w 1, start w 2, start inner
        """)
    void reloadsWhatItCanAndRestartsOtherwise(String before, String after, int reloadExit, String calls) {
        start(WEB.formatted(before));
        cluster.world.exitCodes.put("reload-agent ocf:w", reloadExit);
        assertThat(update(WEB.formatted(after))).containsExactly(calls.split(", "));
        assertThat(cluster.world.calls.stream().map(ServicesEffect.RunTheAgent::agent)
                .filter(call -> call.name().equals("w")).toList().getLast().environment().get("OCF_RESKEY_workers"))
                .isEqualTo(after.contains("workers") ? "2" : null);
    }
}
