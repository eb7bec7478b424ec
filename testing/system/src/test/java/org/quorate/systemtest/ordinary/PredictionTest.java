package org.quorate.systemtest.ordinary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.protocol.rgmanager.RgClient;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.system.Paths;

/** The verdict and the warnings of the commands on three nodes, and what the cluster then does. */
@Tag("installed")
@Tag("alone")
@Tag("nightly")
@Tag("part-predictions")
class PredictionTest extends OneCluster {
    private static final String ONLY_3 = """
            <failoverdomains><failoverdomain name='only3' restricted='1'><failoverdomainnode name='node3'/>
            </failoverdomain></failoverdomains>""";

    PredictionTest() {
        super(Layout.THREE, "prediction");
    }

    @AfterEach
    void isWellAgain() {
        add("", "");
        cluster.awaitWell();
    }

    private Blade first() {
        return cluster.nodes().getFirst();
    }

    /** Applies the layout with further content in {@code <rm>}, and waits until the cluster has settled. */
    private Output add(String options, String more) {
        draft(Layout.THREE.configuration().replace("</rm>", more + "</rm>"));
        var output = run("ccs_tool update " + options + " /tmp/new.conf");
        assertThat(output.status()).as("%s", output).isZero();
        assertThat(run("clusvcadm --wait").status()).isZero();
        return output;
    }

    private Output run(String command) {
        return first().run(Cluster.PATIENCE, "sh", "-c", command);
    }

    private String state(String service) {
        return sh(first(), "clustat -x -s " + service + " || :").replaceFirst("(?s).*state_str=\"(\\w+)\".*", "$1");
    }

    private void checkExitsWith(int status) {
        var output = run("quorate check -t 30");
        assertThat(output.status()).as("%s", output).isEqualTo(status);
    }

    @Test
    void threeServicesApartOnThreeNodesAreAWarning() {
        add("", "<service name='b' apart='shop'/><service name='c' apart='shop b'/>");

        assertThat(run("quorate check -t 5").out()).startsWith("WARNING: ")
                .contains("b would not come back if node", "c would not come back if node", "No node can take it.");
        checkExitsWith(1);
    }

    @Test
    void aWatchdogThatNoNodeHasFencesNobody() {
        update(Layout.THREE.configuration().replaceAll("(?s)<fence>.*?</fence>", "")
                .replace("<rm", "<fence_daemon watchdog='/dev/watchdog7'/><rm"), "");
        assertThat(run("quorate check -t 5").out()).contains("node1 cannot be fenced", "node3 cannot be fenced");
    }

    @Test
    void ordersAndUpdatesWarnOfWhatTheyStrandAndSucceed() throws Exception {
        String services = ONLY_3 + "<service name='db' domain='only3'/><service name='app' with='db'/>";
        add("", services);
        assertThat(run("quorate check -t 5").out()).contains("db has no second node").doesNotContain("app");

        assertThat(run("ccs_tool maintenance --dry-run node3 on").out())
                .containsPattern("Not running afterwards: service:db, service:app\n");
        var maintenance = run("ccs_tool maintenance --wait node3 on");
        assertThat(maintenance.err()).contains("Warning: service:db on node3 stops: ",
                "Warning: service:app on node3 stops: ");
        assertThat(List.of(maintenance.status(), state("db"), state("app"))).containsExactly(0, "stopped", "stopped");
        assertThat(run("ccs_tool maintenance --wait node3 off").err()).doesNotContain("Warning");

        try (var rgmanager = RgClient.connect(new Paths(first().root().orElseThrow()), "test")) {
            assertThat(rgmanager.effectOf(Layout.THREE.configuration().getBytes(UTF_8)).services())
                    .filteredOn(ServiceChange::interrupts).hasSize(2);
        }
        assertThat(run("clusvcadm -R app --wait").err()).isEmpty();
        var disable = run("clusvcadm -d db --wait");
        System.out.println(maintenance.err() + disable.err());
        assertThat(disable.err()).startsWith("Warning: service:app on node3 stops: ").hasLineCount(2)
                .contains("clusvcadm: service:app is stopped, and waits for its dependency: ");
        assertThat(List.of(disable.status(), state("app"))).containsExactly(0, "stopped");
    }

    @Test
    void theDryRunNamesWhatStandsOnARestartedClone() {
        String services = "<service name='proxy' instances='all' nfslock='%d'/><service name='front' with='proxy'/>";
        add("", services.formatted(0));

        assertThat(add("--dry-run", services.formatted(1)).out())
                .contains("Interrupted: service:proxy, service:front\n");
    }

    @Test
    void aThousandServicesGetAVerdict() {
        add("", IntStream.range(0, 1000).mapToObj(number -> "<service name='s" + number + "'"
                + (number % 10 == 1 ? " with='s" + (number - 1) + "'" : "") + "/>").collect(Collectors.joining()));

        checkExitsWith(0);
    }
}
