package org.quorate.rgmanager.core.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.rgmanager.ResourceChange;
import org.quorate.api.rgmanager.ServiceChange;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.rgmanager.core.Fixture;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.tree.Agents;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.Xml;

class ChangePreviewTest {
    private static final ServiceName A = ServiceName.parse("a");

    private static ServiceConfiguration configuration(String rm) {
        return ServiceConfiguration.read(Xml.config("<cluster><rm>" + rm + "</rm></cluster>"), Agents.rules());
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
              starts where its policy allows | it cannot be told
          <service name='a' recovery='x' nfslock='1'/> | <service name='a'/> | service:a restarts: nfslock changes \
              from 1 to 0; it starts where its policy allows | only what decides is named
          <service name='a' domain='d'/> | <service name='a'/> | service:a keeps running with the new values + \
              reconfigure service:a: domain (d) was removed | only rgmanager reads it
          <service name='a'/> | <service name='b'/> | service:a stops and is removed: it is not in the new \
              configuration + service:b is new: it starts where its policy allows | one goes, one comes
          <guest name='a'/> | <service name='b'/> | guest:a is removed but keeps running, unmanaged: it is not in \
              the new configuration + service:b is new: it starts where its policy allows | guests are left alone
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
            | service:a is new: it starts where its policy allows | a resource that is a service now
        """)
    void describesAChange(String old, String now, String lines, String because) {
        assertThat(lines(ChangePreview.ifAllRan(configuration(old), configuration(now)))).as(because)
                .containsExactly(lines.replaceAll(" +", " ").split(" [+] "));
    }

    @ParameterizedTest(name = "{2} on node {3}, frozen {4}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # old | new | state | owner | frozen | line
          <service name='a' nfslock='1'/> | <service name='a'/> | STARTED | 2 | false | service:a on n2 restarts: \
              nfslock changes from 1 to 0; it starts where its policy allows
          <service name='a' nfslock='1'/> | <service name='a'/> | STARTED | 2 | true | service:a on n2 is left alone: \
              it is frozen
          <service name='a'/> | <service name='b'/> | STARTED | 2 | true | service:a on n2 is removed but keeps \
              running, unmanaged: it is frozen
          <service name='a' nfslock='1'/> | <service name='a'/> | DISABLED | 0 | false | service:a (not running) \
              stops: nfslock changes from 1 to 0; it stays disabled
          <service name='a' nfslock='1'/> | <service name='a'/> | FAILED | 0 | false | service:a (not running) \
              stops: nfslock changes from 1 to 0; it stays failed
          <service name='a' recovery='x'/> | <service name='a'/> | STOPPED | 0 | false \
            | service:a (not running) is left alone: its next start uses the new definition; \
              clusvcadm -e service:a starts it
          <service name='a'/> | <service name='a'/> | STOPPED | 0 | false | service:a (not running) is left alone
        """)
    void effectDependsOnTheServiceState(String old, String now, ServiceState state, int owner, boolean frozen,
            String line) {
        var record = ServiceRecord.unwritten(A).ownedBy(owner).in(state, 5).flagged(frozen, false);
        assertThat(lines(ChangePreview.of(configuration(old), configuration(now), _ -> record, 1)))
                .startsWith(line.replaceAll(" +", " "));
    }

    @Test
    void maintenanceInterruptsTheNodesServices() {
        String rm = "<service name='a'/>";
        var changes = ChangePreview.of(Fixture.configuration(1, 2, rm), Fixture.maintained(2, 2, "", rm, 2),
                service -> ServiceRecord.unwritten(service).ownedBy(2).in(ServiceState.STARTED, 5), 1);
        assertThat(lines(changes)).containsExactly("service:a on n2 restarts: n2 goes into maintenance, so it moves to"
                + " another member if one can run it");
        assertThat(changes).allMatch(ServiceChange::interrupts);
    }

    @Test
    void runningServiceWithoutAutostartStartsAgain() {
        assertThat(lines(ChangePreview.ifAllRan(Fixture.configuration(1, "<service name='a' autostart='0'/>"),
                Fixture.configuration(1, "<service name='a' autostart='0' nfslock='1'/>"
                        + "<service name='c' autostart='0'/>"))))
                .containsExactly("service:a restarts: nfslock is new: 1; it starts where its policy allows",
                        "service:c is new: its autostart is off");
    }

    @Test
    void leavesRunningServicesUntouched() {
        var running = configuration("<service name='a'><shared name='s'/></service>");
        running.resources().tree().adopt(running.root(A).orElseThrow());
        var record = ServiceRecord.unwritten(A).ownedBy(1).in(ServiceState.STARTED, 5);
        var told = ChangePreview.of(running, configuration("<service name='a' nfslock='1'/>"), _ -> record, 1);
        assertThat(told.getFirst().resources()).extracting(ResourceChange::resource)
                .containsExactly("service:a/shared:s", "service:a");
        assertThat(running.root(A).orElseThrow().marks()).isEmpty();
        assertThat(running.root(A).orElseThrow().children().getFirst().state())
                .isEqualTo(ResourceState.STARTED);
    }
}
