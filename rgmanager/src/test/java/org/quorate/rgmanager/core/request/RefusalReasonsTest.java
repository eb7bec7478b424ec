package org.quorate.rgmanager.core.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.Fixture;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.tree.Xml;
import org.quorate.wording.Wording;

/** The reasons given for refusals: member 1 is asked, 1 to 3 are online unless the row says otherwise. */
class RefusalReasonsTest {
    private static final String RM = """
            <failoverdomains>
              <failoverdomain name="first" restricted="1" ordered="1">
                <failoverdomainnode name="n1" priority="1"/>
                <failoverdomainnode name="n2" priority="2"/></failoverdomain>
              <failoverdomain name="others" restricted="1">
                <failoverdomainnode name="n2"/><failoverdomainnode name="n3"/></failoverdomain>
              <failoverdomain name="alone" restricted="1"><failoverdomainnode name="n1"/></failoverdomain>
            </failoverdomains>
            <service name="plain"/>
            <service name="app" depend="service:db"/>
            <service name="db"/>
            <service name="first" domain="first"/>
            <service name="elsewhere" domain="others"/>
            <service name="alone" domain="alone"/>
            <service name="single" exclusive="1"/>
            <vm name="guest"/><vm name="bound" domain="others"/>""";

    private final TracedCluster cluster = new TracedCluster(Fixture.configuration(4, RM), _ -> { });

    private void arrange(String situation) {
        cluster.online = List.of(1, 2, 3);
        for (String fact : situation.split(" *, *")) {
            String[] words = fact.split(" +");
            switch (words[0]) {
                case "-" -> { /* nothing is special */ }
                case "locked" -> cluster.locked = true;
                case "ending" -> {
                    cluster.locked = true;
                    cluster.ending = true;
                }
                case "online" -> cluster.online = List.of(words[1].split("\\+")).stream().map(Integer::valueOf)
                        .toList();
                case "silent" -> leave(words[1], Presence.SILENT);
                case "victim" -> leave(words[1], Presence.VICTIM);
                case "fails" -> cluster.fail(Integer.parseInt(words[1]), ServiceName.parse(words[2]), words[3], 1,
                        -1);
                default -> write(ServiceName.parse(words[0]), words);
            }
        }
    }

    private void leave(String node, Presence presence) {
        cluster.away.put(Integer.valueOf(node), presence);
        cluster.online = cluster.online.stream().filter(n -> n != Integer.parseInt(node)).toList();
    }

    /** Such as {@code plain started 2}. */
    private void write(ServiceName service, String... words) {
        var state = ServiceState.valueOf(words[1].toUpperCase(Locale.ROOT));
        int node = words.length > 2 ? Integer.parseInt(words[2]) : 0;
        boolean frozen = words.length > 3 && words[3].equals("frozen");
        var record = ServiceRecord.unwritten(service).ownedBy(node).in(state, 1).flagged(frozen, false);
        cluster.records.put(service, state == ServiceState.FAILED ? record.released() : record);
    }

    private Answer ask(String request) {
        String[] words = request.split(" +");
        int target = words.length > 2 ? Integer.parseInt(words[2].replace("-F", "0")) : 0;
        return cluster.request(1, ServiceRequest.valueOf(words[0]), ServiceName.parse(words[1]), target,
                words.length > 2 && words[2].equals("-F"));
    }

    @ParameterizedTest(name = "{1} while {0}: {2}, {3}")
    @CsvFileSource(resources = "refusals.txt", delimiter = '|', quoteCharacter = '`')
    void refusalsGiveCauseAndRemedy(String situation, String request, int code, String why) {
        arrange(situation);
        var answer = ask(request);
        assertThat(answer.result().code()).as(answer.why()).isEqualTo(code);
        assertThat(Wording.RHCS.text(answer.why())).isEqualTo(why);
        assertThat(Wording.QUORATE.text(answer.why()))
                .doesNotContainPattern("clusvcadm|clustat|_tool|_manual|frozen|maintenance");
    }

    @Test
    void noConfirmationIsAdvisedForANodeThatCanBeFenced() {
        var fenced = new TracedCluster(ServiceConfiguration.read(Xml.config("""
                <cluster name='test' config_version='1'><clusternodes><clusternode name='n1' nodeid='1'/>
                  <clusternode name='n2' nodeid='2'><fence><method name='1'><device name='board'/></method></fence>
                  </clusternode></clusternodes>
                  <fencedevices><fencedevice name='board' agent='fence_ipmilan'/></fencedevices>
                  <rm><service name='plain'/></rm></cluster>"""), Fixture.rules()), _ -> { });
        var plain = ServiceName.parse("plain");
        fenced.online = List.of(1);
        fenced.away.put(2, Presence.VICTIM);
        fenced.records.put(plain, ServiceRecord.unwritten(plain).ownedBy(2).in(ServiceState.STARTED, 1));

        var answer = fenced.request(1, ServiceRequest.DISABLE, plain, 0, false);

        assertThat(Wording.RHCS.text(answer.why()))
                .isEqualTo("n2, where service:plain ran, failed and is not fenced yet; see fence_tool ls");
    }

    @Test
    void noRequestIsRefusedWithoutAReason() {
        var silent = new TreeSet<String>();
        for (var state : ServiceState.values()) {
            for (int owner : List.of(0, 1, 2, 4)) {
                for (var request : ServiceRequest.values()) {
                    for (String service : List.of("plain", "app", "elsewhere", "single", "vm:guest")) {
                        cluster.records.clear();
                        cluster.configuration.services().forEach(s ->
                                cluster.records.put(s, ServiceRecord.unwritten(s)));
                        arrange(service + " " + state + " " + owner);
                        var answer = ask(request + " " + service + " 2");
                        if (answer.result().code() < 0 && answer.why().isEmpty()) {
                            silent.add(request + " of " + service + " " + state + " on " + owner + ": "
                                    + answer.result());
                        }
                    }
                }
            }
        }
        assertThat(silent).isEmpty();
    }
}
