package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceResult.FAILURE;
import static org.quorate.protocol.rgmanager.ServiceResult.INVALID;
import static org.quorate.protocol.rgmanager.ServiceResult.SUCCESS;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.ServiceOrder;

/** The ways to overrule the finding of a probe: by an order, and in cluster.conf. */
@ParameterizedClass(name = "central processing: {0}")
@MethodSource(ProcessingModes.CENTRAL)
class OverruledFindingsTest extends OnProbedCluster {
    @Test
    void anOrderOverrulesOneFinding() {
        boot(service("pair", DISK));
        mountOnThird("uuid=shared");
        cluster.probe();
        assertThat(afterPowerCut()).isZero();
        assertThat(cluster.why("a").waitsFor()).contains("found at 19", "quorate service overrule service:a n3",
                "__no_probe_on=\"n3\"", "risk of two copies");
        assertThat(cluster.order(new ServiceOrder.Overrule(A, 2)).result()).isEqualTo(INVALID);
        assertThat(cluster.preview(Optional.empty(), List.of(new Plan.Step(Plan.Action.OVERRULE, "service:a", "n3")),
                Map.of()).services().getFirst().why()).contains("it starts on n2");

        assertThat(cluster.order(new ServiceOrder.Overrule(A, 3)).result()).isEqualTo(SUCCESS);
        cluster.pass(130);

        assertThat(owner()).as(cluster::story).isEqualTo(2);
        assertThat(cluster.findings()).containsExactly("OVERRULED on 3");
        assertThat(cluster.act(RESTART, "a", 0).result()).isEqualTo(SUCCESS);

        world.exitCodes.clear();
        cluster.pass(6);
        mountOnThird("uuid=shared");
        assertThat(cluster.act(RESTART, "a", 0).result()).as("a new finding counts").isEqualTo(FAILURE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"uuid=own", "uuid=shared"})
    void anOverruledMountKeepsTheServiceOffItsNode(String identity) {
        boot(service("all", DISK));
        mountOnThird(identity);
        cluster.probe();
        cluster.order(new ServiceOrder.Overrule(A, 3));

        cluster.act(RELOCATE, "a", 3);
        cluster.pass(20);

        assertThat(owner()).as(cluster::story).isIn(1, 2);
    }

    @Test
    void anOverruledFindingDoesNotCoverAnotherResource() {
        boot(service("all", DISK + APP));
        cluster.act(DISABLE, "a", 0);
        world.exitCodes.put("status script:app on 3", 0);
        cluster.probe();
        cluster.order(new ServiceOrder.Overrule(A, 3));

        mountOnThird("uuid=shared");

        assertThat(cluster.act(ENABLE, "a", 1).why()).contains("fs:disk is in use on n3");
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        name='disk' | n3     | 2 | the resource names the node
        name='a'    | n2, n3 | 2 | its service does
        name='disk' | *      | 2 | a star names all
        name='disk' | n2     | 0 | another node is named
        name='app'  | n3     | 0 | another resource names the node
        """)
    void clusterConfOverrulesForGood(String element, String nodes, int owner, String because) {
        String services = service("pair", DISK + APP);
        boot(services);
        mountOnThird("uuid=shared");
        cluster.probe();

        cluster.update(services.replace(element, element + " __no_probe_on='" + nodes + "'"));
        cluster.pass(10);

        assertThat(cluster.starts()).as("the update restarts nothing").isEmpty();
        assertThat(afterPowerCut()).as(because).isEqualTo(owner);
    }

    @ParameterizedTest
    @CsvSource({"pair, 2", "all, 3"})
    void theStopAfterABootSparesWhatIsNeitherProbedNorPermitted(String domain, int stops) {
        create(service(domain, APP.replace("/>", " __no_probe_on='n3'/>")));

        cluster.pass(30);

        assertThat(world.calls).filteredOn(call -> call.agent().line().equals("[stop] script:app")).hasSize(stops);
    }
}
