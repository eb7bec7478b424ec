package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Violations;

/** Orders and repairs beside other work, on three nodes with the default timeouts. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
class DailyOrdersTest extends OneCluster {
    /** Its copy /etc/NAME is started while /run/NAME.up exists. A start waits while /run/NAME.slow does. */
    private static final String SCRIPT = """
            #!/bin/sh
            up=/run/${0##*/}.up
            case $1 in
                start) while [ -e "${up%.up}.slow" ]; do sleep 0.1; done; : > "$up" ;;
                stop) rm -f "$up" ;;
                status) [ -e "$up" ] ;;
            esac
            """;
    private static final String SERVICE = """
            <service name='%1$s' %3$s><script name='%1$s' file='/etc/%2$s'><action name='status' interval='2'/></script>
            </service>""";

    DailyOrdersTest() {
        super(Layout.THREE, "daily-orders");
    }

    @BeforeAll
    void installScripts() {
        cluster.nodes().forEach(node -> sh(node, "cd /etc; cat > one <<'END'\n" + SCRIPT + "END\n"
                + "chmod +x one; cp one two; sed 's/: > \"$up\"/exit 1/' one > broken; chmod +x broken"));
    }

    @AfterEach
    void removeServices() {
        apply("");
        sh(owner(), "clusvcadm --wait");
        Violations.assertNone(cluster.service().twoOwners());
    }

    private void apply(String services) {
        update(Layout.THREE.configuration().replace("</rm>", services + "</rm>")
                .replace("<rm ", "<rm keep_orders='1' "), "--force");
    }

    private List<Blade> where(String script) {
        return cluster.nodes().stream().filter(node -> NodeFiles.exists(node, "run/" + script + ".up")).toList();
    }

    private Blade awaitRunning(String script) {
        cluster.await(script + " runs", () -> where(script).size() == 1);
        return where(script).getFirst();
    }

    @Test
    void aDisabledServiceStaysSoWhenAToolWritesItAnew() {
        apply(SERVICE.formatted("passive", "one", ""));
        sh(awaitRunning("one"), "clusvcadm -d passive");
        for (String services : List.of(SERVICE.formatted("passive", "two", "max_restarts='3'"), "",
                SERVICE.formatted("passive", "one", ""))) {
            apply(services);
            sh(owner(), "clusvcadm --wait");
            assertThat(List.of(where("one"), where("two"))).allMatch(List::isEmpty);
        }
    }

    @Test
    void aServiceWhoseStartsFailedStartsOnceItsDefinitionIsRepaired() {
        apply(SERVICE.formatted("mistyped", "broken", ""));
        cluster.awaitProblem("service-down");
        apply(SERVICE.formatted("mistyped", "one", ""));
        awaitRunning("one");
    }

    @Test
    void aLongStartDelaysNoOtherRecovery() {
        cluster.nodes().forEach(node -> sh(node, ": > /run/two.slow"));
        try {
            apply(SERVICE.formatted("quick", "one", "") + SERVICE.formatted("slow", "two", ""));
            sh(awaitRunning("one"), "rm /run/one.up");
            awaitRunning("one");
            assertThat(owner().run("clustat", "-x", "-s", "slow").out()).contains("state_str=\"starting\"");
        } finally {
            cluster.nodes().forEach(node -> sh(node, "rm /run/two.slow"));
        }
        awaitRunning("two");
    }

    @Test
    void anUnfreezeSaysThatTheNodeIsStillHandsOff() {
        String node = "node" + owner().number();
        sh(owner(), "clusvcadm -Z shop; clusvcadm --hands-off -m " + node);
        var unfreeze = owner().run("clusvcadm", "-U", "shop");
        sh(owner(), "clusvcadm --hands-on -m " + node + "; clusvcadm -U shop");
        assertThat(unfreeze.status()).isNotZero();
        assertThat(unfreeze.out() + unfreeze.err()).contains("hands-off");
    }

    @Test
    void aNodeThatLostPowerWhileItShutDownTakesServicesAgain() {
        Blade leaver = owner();
        sh(leaver, "echo 60 > /run/job.slow; setsid /etc/init.d/rgmanager stop < /dev/null > /dev/null 2>&1 &");
        cluster.await("the stop", () -> leaver.run("clustat", "-x").out().contains("state_str=\"stopping\""));
        leaver.powerOff();
        cluster.await("another owner", () -> cluster.owner().filter(node -> node != leaver).isPresent());
        leaver.powerOn();
        cluster.awaitHealth();
        sh(leaver, "clusvcadm -r shop -m node" + leaver.number() + " --wait");
        cluster.await("its return", () -> cluster.owner().equals(Optional.of(leaver)));
    }
}
