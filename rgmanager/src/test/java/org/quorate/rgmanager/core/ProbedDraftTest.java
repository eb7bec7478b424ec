package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.prediction.Preview;
import org.quorate.prediction.Preview.Hazard;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.probe.AddedResources;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.tree.TreeNode;

/** Previews of drafts whose new resources the members have probed. The service a runs on n1, and b is new. */
class ProbedDraftTest {
    private static final String OLD = "<service name='a'><script name='old'/></service>";
    private static final String DISK = "<fs name='disk' device='/dev/a'/>";
    private static final String NEW = "<service name='b' autostart='%d'>" + DISK + "<script name='app'/></service>";

    /** Each probe is a node, a resource and an exit code. */
    private static Preview preview(ServiceWorld cluster, String services, String probed, String probes) {
        return cluster.preview(Fixture.configuration(2, 3, services), Stream.of(probes.split(", ", -1))
                .map(one -> one.split(" ", -1)).map(words ->
                        new DraftProbe(words[0], probed + "/" + words[1], Integer.parseInt(words[2]))).toList());
    }

    private static ServiceWorld started() {
        return started(OLD);
    }

    private static ServiceWorld started(String services) {
        var cluster = new ServiceWorld(false, services);
        cluster.pass(30);
        cluster.act(ServiceRequest.RELOCATE, "a", 1);
        cluster.pass(30);
        return cluster;
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # probes                                          | autostart | preview             | holds up the start
        n3 fs:disk 0, n3 script:app 0                     | 1 | it is adopted on n3 |
        n1 script:app 0, n2 script:app 0, n3 script:app 0 | 1 | it starts           |
        n3 fs:disk 0                                      | 1 | it stays down       | fs:disk is active on n3
        n2 fs:disk -1                                     | 1 | it stays down       | or failed on n2
        n3 fs:disk 0                                      | 0 | autostart is off    |
        """)
    void aNewService(String probes, int autostart, String words, String obstacle) {
        var preview = preview(started(), OLD + NEW.formatted(autostart), "service:b", probes);

        assertThat(preview.services().getLast().why()).contains(words);
        assertThat(preview.hazards()).hasSize(obstacle == null ? 0 : 1)
                .allMatch(one -> one.kind() == Hazard.Kind.STRAY_COPY && one.text().contains(obstacle));
    }

    @ParameterizedTest
    @CsvSource({"n1, 0", "n2, 1"})
    void aNewDiskOfARunningServiceMayBeMountedOnlyOnItsNode(String node, int obstacles) {
        var preview = preview(started(), OLD.replace("<script", DISK + "<script"), "service:a", node + " fs:disk 0");

        assertThat(preview.hazards()).hasSize(obstacles);
    }

    @Test
    void aKnownStrayCopyOutlastsTheProbesOfTheUpdate() {
        String old = OLD.replace("<script name='old'/>", "<ip address='10.0.0.1'/>");
        var cluster = started(old);
        cluster.startByHand(2, "a", "ip:10.0.0.1");
        cluster.probe();

        assertThat(cluster.preview(Fixture.configuration(2, 3, old.replace("<ip", DISK + "<ip"))).getFirst()
                .resources()).as("no start beside the copy").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"uuid=shared, 1", "uuid=own, 0"})
    void aDiskThatIsInUseElsewhereHoldsUpANewServiceUnlessItIsAnotherOne(String identity, int obstacles) {
        var preview = started().preview(Fixture.configuration(2, 3, OLD + NEW.formatted(1)), List.of(
                new DraftProbe("n1", "service:b/fs:disk", AgentExit.NOT_RUNNING, "uuid=shared"),
                new DraftProbe("n3", "service:b/fs:disk", AgentExit.MISPLACED, identity)));

        assertThat(preview.hazards()).hasSize(obstacles).allMatch(one -> one.text().contains("__no_probe_on=\"n3\""));
        assertThat(preview.services().getLast().why()).contains(obstacles == 0 ? "it starts" : "it stays down");
    }

    @Test
    void aDiskThatIsInUseMayBeOnlyOpenAndHasNoTimeOfDiscovery() {
        var preview = preview(started(), OLD + NEW.formatted(1), "service:b", "n3 fs:disk " + AgentExit.MISPLACED);

        assertThat(preview.hazards()).singleElement().asString()
                .contains("or end the program that has its disk open");
        assertThat(preview.services().getLast().why()).contains("or end the program").doesNotContain("found at");
    }

    @Test
    void onlyWhatIsNewAndUnsharedIsProbed() {
        String shared = "<service name='c'><script ref='s'/></service><service name='d'><script ref='s'/></service>";

        assertThat(new AddedResources(Fixture.configuration(1, 3, OLD), Fixture.configuration(2, 3,
                "<resources><script name='s'/></resources>" + OLD.replace("<script", DISK + "<script") + shared))
                .on("n1"))
                .map(TreeNode::path).containsExactly("service:a/fs:disk");
    }
}
