package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.tree.Agents;
import org.quorate.rgmanager.core.tree.Xml;
import org.quorate.rgmanager.prediction.ChangePreview;

class ChangePreviewTest {
    private static final String DOMAINS = """
            <failoverdomains>
              <failoverdomain name='only1' restricted='1'><failoverdomainnode name='n1'/></failoverdomain>
              <failoverdomain name='first1' ordered='1'>
                <failoverdomainnode name='n1' priority='1'/><failoverdomainnode name='n2' priority='2'/>
              </failoverdomain></failoverdomains>""";
    private static final String PAIR = DOMAINS + """
            <service name='a' domain='first1' %s><ip address='10.0.0.1'/></service>
            <service name='b' with='a'><ip address='10.0.0.2'/></service>""";
    private static final String DB = """
            <service name='db' instances='all'><db name='pg'/><primary><ip address='10.0.0.1'/></primary></service>""";

    private static ServiceConfiguration configuration(String rm) {
        return ServiceConfiguration.read(Xml.config("<cluster><clusternodes><clusternode name='n1' nodeid='1'/>"
                + "</clusternodes><rm>" + rm + "</rm></cluster>"), Agents.rules());
    }

    private static List<String> lines(List<ServiceChange> changes) {
        return changes.stream().flatMap(c -> c.lines(node -> node == 1 ? "" : "n" + node).stream())
                .map(line -> line.strip().replaceAll(" +", " ")).toList();
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # old | new | lines | because
          <service name='a'/> | <service name='a'/> | service:a is left alone | nothing changed
          <service name='a' recovery='relocate'/> | <service name='a'/> \
            | service:a keeps running with the new values + reconfigure service:a: recovery changes from relocate \
              to restart | it can be told
          <service name='a' nfslock='1'/> | <service name='a'/> | service:a restarts: nfslock changes from 1 to 0; it \
              starts again on n1 | it cannot be told
          <service name='a' recovery='x' nfslock='1'/> | <service name='a'/> | service:a restarts: nfslock changes \
              from 1 to 0; it starts again on n1 | only what decides is named
          <service name='a' domain='d'/> | <service name='a'/> | service:a keeps running with the new values + \
              reconfigure service:a: domain (d) was removed | only rgmanager reads it
          <service name='a'><client name='c' target='*' options='x=S3'/></service> \
            | <service name='a'><client name='c' target='*' options='ro'/></service> \
            | service:a keeps running, but some resources change + restart client:c: options changes from (hidden) to \
              ro | options may hold a password
          <service name='a'/> | <service name='b'/> | service:a stops and is removed: it is not in the new \
              configuration + service:b is new: it starts on n1 | one goes, one comes
          <guest name='a'/> | <service name='b'/> | guest:a is removed but keeps running, unmanaged: it is not in \
              the new configuration + service:b is new: it starts on n1 | guests are left alone
          <service name='a'><client name='c' target='*'><shared name='s'/></client><shared name='t'/></service> \
            | <service name='a'><client name='c' target='x'><shared name='s'/></client><shared name='t'/></service> \
            | service:a keeps running, but some resources change + restart client:c/shared:s: it is below client:c + \
              restart client:c: target changes from * to x | what is below a changed one restarts with it
          <service name='a'><client name='c' target='*' path='/p'/></service> \
            | <service name='a'><client name='c' target='*'/></service> \
            | service:a keeps running, but some resources change + restart client:c: path is inherited now | a value \
              that is not given any more
          <service name='a'><shared name='s'/><shared name='t'/></service> \
            | <service name='a'><shared name='s'><shared name='t'/></shared></service> \
            | service:a keeps running, but some resources change + stop shared:t: it moves to service:a/shared:s + \
              start shared:s/shared:t: it comes from service:a | one that moves
          <resources><shared name='s'/></resources><service name='a'><shared ref='s'/></service> \
            | <resources><shared name='s'/></resources><service name='a'/> \
            | service:a keeps running, but some resources change + stop shared:s: nothing uses it here any more \
            | one that is defined still
          <resources><service name='a'/></resources><service ref='a'/> | <resources><service name='a'/></resources> \
            | service:a stops and is removed: it is not in the new configuration | a service that is a mere resource now
          <resources><service name='a'/></resources> | <resources><service name='a'/></resources><service ref='a'/> \
            | service:a is new: it starts on n1 | a resource that is a service now
        """)
    void describesAChange(String old, String now, String lines, String because) {
        assertThat(lines(ChangePreview.ifAllRan(configuration(old), configuration(now)))).as(because)
                .containsExactly(lines.replaceAll(" +", " ").split(" [+] "));
    }

    private static ServiceWorld started(String services) {
        var cluster = new ServiceWorld(4, 3, false, services);
        cluster.pass(30);
        return cluster;
    }

    private static void assertLines(List<ServiceChange> changes, String expected) {
        assertThat(lines(changes)).containsExactly(expected.replaceAll(" +", " ").split(" [+] "));
    }

    @ParameterizedTest(name = "after {0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        UNFREEZE | service:a restarts: nfslock is new: 1; it starts again on n1
        FREEZE   | service:a is left alone: it is frozen
        DISABLE  | service:a (not running) is left alone: its next start uses the new definition; it stays disabled
        """)
    void theEffectOfAnUpdateDependsOnTheState(ServiceRequest order, String line) {
        var cluster = started(PAIR.formatted(""));
        cluster.act(order, "a", 0);
        cluster.pass(5);

        assertThat(lines(cluster.preview(Fixture.configuration(2, 3, PAIR.formatted("nfslock='1'"))))).startsWith(line);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        DISABLE  | ~~ | STOPPED STOPPED
        STOP     | ~~ | STOPPED STOPPED
        RESTART  | ~~ | RESTARTED RESTARTED
        RELOCATE | n2 | RESTARTED RESTARTED
        BAN      | n1 | RESTARTED RESTARTED
        BAN      | n3 | UNTOUCHED UNTOUCHED
        UNFREEZE | ~~ | UNTOUCHED UNTOUCHED
        """)
    void anOrderReachesTheServicesThatAreTiedToItsOwn(Plan.Action action, String node, String kinds) {
        var effect = started(PAIR.formatted("")).preview(Optional.empty(),
                List.of(new Plan.Step(action, "a", node)), Map.of());

        assertThat(effect.services()).as("%s", effect).map(one -> one.kind().name()).containsExactly(kinds.split(" "));
    }

    @Test
    void anOrderThatWouldBeRefusedSaysWhy() {
        var cluster = started(PAIR.formatted(""));
        cluster.act(ServiceRequest.FREEZE, "a", 0);
        var effect = cluster.preview(Optional.empty(), List.of(new Plan.Step(Plan.Action.RESTART, "a", "")), Map.of());

        assertThat(effect.services()).noneMatch(ServiceChange::interrupts);
        assertThat(effect.remarks()).singleElement().asString().startsWith("the order for a would fail: ");
        assertThat(effect.fails()).isTrue();
    }

    @Test
    void aMoveToAnAbsentNodeSaysThatItIsAbsent() {
        var cluster = started(PAIR.formatted(""));
        cluster.world.node(2).staysOff = true;
        cluster.world.crash(cluster.world.node(2));
        cluster.pass(30);
        var effect = cluster.preview(Optional.empty(), List.of(new Plan.Step(Plan.Action.RELOCATE, "a", "n2")),
                Map.of());

        assertThat(effect.remarks()).as("%s", effect).singleElement().asString()
                .startsWith("a would not start on n2, because that node is not in the cluster");
        assertThat(effect.fails()).isTrue();
    }

    @Test
    void maintenanceMovesWhatCanMoveAndStrandsTheRest() {
        String services = DOMAINS + "<service name='a' domain='first1'/><service name='b' domain='only1'/>";

        assertLines(started(services).preview(Fixture.maintained(2, 3, "", services, 1)), """
                service:a restarts: n1 is in maintenance; it moves to n2 + service:b stops: it stays down, because no \
                node can take it (n1: in maintenance; n2: not in restricted failover domain only1 (n1); n3: not in \
                restricted failover domain only1 (n1))""");
    }

    @Test
    void maintenanceStrandsAServiceThatNoOtherNodeCanStart() {
        String services = PAIR.formatted("");
        var effect = started(services).preview(Optional.of(Fixture.maintained(2, 3, "", services, 1)), List.of(),
                Map.of("service:a", List.of("n2", "n3")));

        assertThat(effect.services()).allMatch(Preview::strands);
        assertThat(effect.services().getFirst().why()).contains("missing on n2, n3");
    }

    @Test
    void maintenanceStrandsADatabaseWithoutAFitReplica() {
        var cluster = started(DB);
        cluster.act(ServiceRequest.RELOCATE, "db", 1);
        cluster.world.databases.scores.putAll(Map.of(2, "-1", 3, "-1"));
        cluster.pass(20);

        var change = cluster.preview(Fixture.maintained(2, 3, "", DB, 1)).getFirst();
        cluster.update(DB, 1);
        cluster.pass(30);

        assertThat(cluster.nodeOf("db")).isZero();
        assertThat(change).matches(Preview::strands);
        assertThat(change.why()).contains("no replica can be promoted");
    }

    @Test
    void runningServiceWithoutAutostartStartsAgain() {
        assertLines(ChangePreview.ifAllRan(Fixture.configuration(1, "<service name='a' autostart='0'/>"),
                Fixture.configuration(1, "<service name='a' autostart='0' nfslock='1'/>"
                        + "<service name='c' autostart='0'/>")),
                "service:a restarts: nfslock is new: 1; it starts again on n1"
                        + " + service:c is new: its autostart is off");
    }
}
