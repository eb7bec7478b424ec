package org.quorate.rgmanager.core.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agents.OcfName;
import org.quorate.config.xml.Element;
import org.quorate.rgmanager.core.change.Delta;
import org.quorate.rgmanager.core.traversal.CheckSlots;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalStep;
import org.quorate.rgmanager.core.traversal.TraversalStep.OperationEnded;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.traversal.TreeTraversal;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceConfiguration;
import org.quorate.rgmanager.core.tree.ResourceConfiguration.Defaults;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.tree.Xml;
import org.quorate.time.Moment;

/** Resources that OCF agents run, from cluster.conf to what the agents are told. */
class OcfRuleTest {
    private static final String ADDRESS = """
            <resource-agent name="IPaddr2"><version>1.0</version>
              <parameters><parameter name="ip" unique="1" required="1"><content type="string" default=""/></parameter>
                <parameter name="nic"><content type="string" default="eth9"/></parameter></parameters>
              <actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
                <action name="status" timeout="5s"/>
                <action name="monitor" depth="0" timeout="20s" interval="15s"/>
                <action name="monitor" depth="10" timeout="30s" interval="60s"/>
                <action name="meta-data" timeout="5s"/></actions></resource-agent>
            """;
    private static final String NGINX = """
            <resource-agent name="nginx"><actions/><parameters>
              <parameter name="pid"><content default="/run/nginx.pid"/></parameter></parameters></resource-agent>
            """;
    private static final String STATEFUL = """
            <resource-agent name="Stateful"><parameters/><actions><action name="start" timeout="20s"/>
              <action name="promote" timeout="10s"/></actions></resource-agent>
            """;

    @Test
    void passesPacemakersVariables() {
        RunAgent run = run("<ocf provider='heartbeat' type='IPaddr2' name='vip' ip='10.0.0.9' odd='1'>"
                + "<action name='monitor' depth='10' timeout='30s' interval='60s'/></ocf>", "status", 10);
        assertThat(run.line()).isEqualTo("[monitor] ocf:vip");
        assertThat(run.agent()).isEqualTo("/usr/lib/ocf/resource.d/heartbeat/IPaddr2");
        assertThat(run.failure(7)).isEqualTo("monitor on ocf \"vip\" returned 7 (not running)");
        assertThat(run.timeout()).isEqualTo(Duration.ofSeconds(30));
        assertThat(run.environment()).containsOnly(
                entry("OCF_RESKEY_name", "vip"), entry("OCF_RESKEY_ip", "10.0.0.9"), entry("OCF_RESKEY_odd", "1"),
                entry("PATH", "/usr/sbin:/usr/bin:/sbin:/bin"), entry("LC_ALL", "C"),
                entry("OCF_ROOT", "/usr/lib/ocf"), entry("OCF_RA_VERSION_MAJOR", "1"),
                entry("OCF_RA_VERSION_MINOR", "1"), entry("OCF_RESOURCE_INSTANCE", "vip"),
                entry("OCF_RESOURCE_PROVIDER", "heartbeat"), entry("OCF_RESOURCE_TYPE", "IPaddr2"),
                entry("OCF_CHECK_LEVEL", "10"), entry("OCF_RESKEY_CRM_meta_name", "monitor"),
                entry("OCF_RESKEY_CRM_meta_timeout", "30000"), entry("OCF_RESKEY_CRM_meta_interval", "60000"),
                entry("HA_RSCTMP", "/run/resource-agents"), entry("HA_debug", "0"));
    }

    @Test
    void parameterMayShareANameWithAResourceAttribute() {
        assertThat(run("<ocf provider='heartbeat' type='IPaddr2' name='vip' ip='10.0.0.9' parameter_type='A'"
                + " parameter_name='other' parameter_ip='odd' parameter.1='first'/>", "start", 0).environment())
                .contains(entry("OCF_RESOURCE_TYPE", "IPaddr2"), entry("OCF_RESOURCE_INSTANCE", "vip"),
                        entry("OCF_RESKEY_type", "A"), entry("OCF_RESKEY_name", "other"),
                        entry("OCF_RESKEY_parameter_ip", "odd"), entry("OCF_RESKEY_1", "first"));
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            IPaddr2 | ""                                | ""
            IPaddr2 | rapid='/run/a' pid='7'            | ""
            IPaddr2 | named_pidfile='/run/a'            | /run/a
            nginx   | ""                                | /run/nginx.pid
            nginx   | pid='/run/a'                      | /run/a
            nginx   | pid='/run/a' __pid_file='/run/b'  | /run/b
            nginx   | __pid_file='none'                 | none
            """)
    void findsThePidFile(String type, String attributes, String pidFile) {
        assertThat(run("<ocf provider='heartbeat' type='" + type + "' name='a' " + attributes + "/>", "start", 0)
                .pidFile().orElse("")).isEqualTo(pidFile);
    }

    private static Map.Entry<String, String> entry(String name, String value) {
        return Map.entry(name, value);
    }

    @Test
    void timesAreTheAgentsOrTheAdministrators() {
        String overridden = "<ocf provider='heartbeat' type='IPaddr2' name='vip' ip='10.0.0.9'>"
                + "<action name='monitor' depth='0' interval='3s' timeout='4s'/></ocf>";
        RunAgent run = run(overridden, "status", 0);
        assertThat(run.timeout()).isEqualTo(Duration.ofSeconds(4));
        assertThat(run.environment()).containsEntry("OCF_RESKEY_CRM_meta_interval", "3000");
        assertThat(run(overridden, "start", 0).timeout()).isEqualTo(Duration.ofSeconds(20));
    }

    /** Those of nginx fail without parameters of their own, and "status" of oracle has a sixth of monitor's time. */
    @Test
    void theCheckIsTheMonitorOfDepthZeroUnlessMoreIsAskedFor() {
        String address = "<ocf provider='heartbeat' type='IPaddr2' name='vip' ip='10.0.0.9'>%s</ocf>";
        assertThat(checks(address.formatted(""))).containsExactly("0 every 15 s within 20 s");
        assertThat(checks(address.formatted("<action name='monitor' interval='60s'/>")))
                .containsExactly("0 every 60 s within 20 s");
        assertThat(checks(address.formatted("<action name='monitor' depth='20' interval='60s' timeout='40s'/>")))
                .containsExactly("0 every 15 s within 20 s", "20 every 60 s within 40 s");
    }

    private static List<String> checks(String ocf) {
        return read("<service name='web'>" + ocf + "</service>").tree().roots().getFirst().children().getFirst()
                .resource().actions().stream().filter(action -> action.name().equals("status"))
                .map(action -> action.depth() + " every " + action.interval().toSeconds() + " s within "
                        + action.timeout().toSeconds() + " s").toList();
    }

    @Test
    void resolvesReferencesByName() {
        ResourceConfiguration configuration = read("<resources>"
                + "<ocf provider='heartbeat' type='IPaddr2' name='vip' ip='10.0.0.9'/>"
                + "<ocf provider='heartbeat' type='Stateful' name='other'/></resources>"
                + "<service name='web'><ocf ref='vip'/></service>");
        assertThat(configuration.messages()).isEmpty();
        assertThat(configuration.tree().roots().getFirst().children()).singleElement()
                .extracting(node -> node.resource().rule().agent()).asString().endsWith("IPaddr2");
    }

    @Test
    void withoutAProviderThereIsNoResource() {
        ResourceConfiguration configuration = read("<service name='web'><ocf type='IPaddr2' name='vip'/></service>");
        assertThat(configuration.messages()).extracting(Diagnostic::text).singleElement().asString()
                .startsWith("No resource found");
        assertThat(read("<service name='web'><ocf provider='..' type='../x' name='vip'/></service>").messages())
                .hasSize(1);
    }

    @Test
    void anAgentThatNeedsRolesIsNeverStarted() {
        ResourceConfiguration configuration = read("<service name='web'>"
                + "<ocf provider='heartbeat' type='Stateful' name='s'/></service>");
        TreeTraversal traversal = traverse(configuration, Operation.START);
        TraversalStep step = traversal.next(Moment.START);
        step = traversal.on(new OperationEnded(((RunAgent) step).node(), 0), Moment.START);
        assertThat(step).isInstanceOfSatisfying(TraversalStep.Complain.class, said ->
                assertThat(said.line()).startsWith("ocf:s cannot be started: it serves only after a promotion"));
        assertThat(traversal.next(Moment.START)).isInstanceOfSatisfying(TraversalStep.Finished.class,
                end -> assertThat(end.result().failure()).isTrue());
    }

    /** Left out of the tree its service would run without it, and nodes that have the agent or not would differ. */
    @Test
    void doesNotStartAUniqueResourceTwice() {
        ResourceConfiguration configuration = read("<resources>"
                + "<ocf provider='heartbeat' type='IPaddr2' name='first' ip='10.0.0.9' nic='eth0'/>"
                + "<ocf provider='other' type='IPaddr2' name='stranger' ip='10.0.0.9'/></resources>"
                + "<service name='web'><ocf provider='heartbeat' type='IPaddr2' name='second' ip='10.0.0.9'/>"
                + "<ocf provider='heartbeat' type='IPaddr2' name='third' ip='10.0.0.8' nic='eth0'/></service>");
        assertThat(configuration.messages()).extracting(Diagnostic::text)
                .containsExactly("ocf:second is refused: its ip \"10.0.0.9\" is already used by ocf:first, and its"
                + " agent requires it to be unique; change one of them");
        assertThat(configuration.tree().roots().getFirst().children()).extracting(TreeNode::resource)
                .extracting(r -> r.name() + " " + r.refusal().isPresent())
                .containsExactly("second true", "third false");
        TreeTraversal traversal = traverse(configuration, Operation.START);
        TraversalStep step = traversal.on(new OperationEnded(((RunAgent) traversal.next(Moment.START)).node(), 0),
                Moment.START);
        assertThat(step).isInstanceOfSatisfying(TraversalStep.Complain.class, said ->
                assertThat(said.line()).startsWith("ocf:second cannot be started: its ip \"10.0.0.9\""));
    }

    @Test
    void secondServiceDoesNotStartAReferencedUniqueResource() {
        ResourceConfiguration configuration = read("<resources>"
                + "<ocf provider='heartbeat' type='IPaddr2' name='vip' ip='10.0.0.9'/></resources>"
                + "<service name='web'><ocf ref='vip'/></service><service name='mail'><ocf ref='vip'/></service>");
        var uses = configuration.resources().find("ocf", "vip").orElseThrow().uses();
        assertThat(uses).extracting(use -> use.resource().refusalOf(use)).containsExactly(Optional.empty(),
                Optional.of("its agent requires ip \"10.0.0.9\" to be unique, and service:web refers to it already;"
                        + " define another one"));
    }

    @Test
    void missingAgentGetsAllParametersAndFailsToStart() {
        RunAgent run = run("<ocf provider='acme' type='Gone' name='g' a='1'/>", "start", 0);
        assertThat(run.agent()).isEqualTo("/usr/lib/ocf/resource.d/acme/Gone");
        assertThat(run.environment()).containsEntry("OCF_RESKEY_a", "1");
    }

    @Test
    void notRunningCountsAsStoppedAndDegradedAsRunning() {
        assertThat(AgentApi.OCF.meaning("stop", 7)).isZero();
        assertThat(AgentApi.OCF.meaning("status", 7)).isEqualTo(7);
        assertThat(AgentApi.OCF.meaning("status", 190)).isZero();
        assertThat(AgentApi.OCF.meaning("start", 190)).isEqualTo(190);
        assertThat(AgentApi.RGMANAGER.meaning("stop", 7)).isEqualTo(7);
    }

    @Test
    void anotherAgentUnderOneNameTakesTheOthersPlace() {
        ResourceConfiguration old = read("<service name='web'><ocf provider='a' type='x' name='n'/></service>");
        ResourceConfiguration now = read("<service name='web'><ocf provider='a' type='y' name='n'/></service>");
        Delta.mark(old, now);
        assertThat(old.tree().roots().getFirst().children().getFirst().marks()).contains(Mark.NEEDSTOP);
        assertThat(now.tree().roots().getFirst().children().getFirst().marks()).contains(Mark.NEEDSTART);
    }

    @ParameterizedTest(name = "start {0}, monitor {1}: stopped {2}")
    @CsvSource({"5, 7, true", "1, 7, true", "1, 1, false", "1, 0, false", "1, 190, false", "0, 7, false"})
    void probesAfterAFailedStopOfWhatDidNotStart(int start, int monitor, boolean stopped) {
        var configuration = read("<service name='web'>"
                + "<ocf provider='heartbeat' type='IPaddr2' name='vip' ip='10.0.0.9'/></service>");
        var codes = Map.of("start", start, "stop", 1, "monitor", monitor);

        fails(traverse(configuration, Operation.START), codes);

        assertThat(fails(traverse(configuration, Operation.STOP), codes)).isEqualTo(!stopped);
    }

    private static boolean fails(TreeTraversal traversal, Map<String, Integer> codes) {
        TraversalStep step = traversal.next(Moment.START);
        while (step instanceof RunAgent run) {
            boolean ocf = run.type().equals("ocf");
            if (ocf) {
                assertThat(run.environment()).containsEntry("OCF_RESKEY_CRM_meta_interval", "0");
            }
            step = traversal.on(new OperationEnded(run.node(), ocf ? codes.get(run.operation()) : 0), Moment.START);
        }
        return ((TraversalStep.Finished) step).result().failure();
    }

    private static RunAgent run(String ocf, String operation, int depth) {
        TreeNode node = read("<service name='web'>" + ocf + "</service>").tree().roots().getFirst().children()
                .getFirst();
        return RunAgent.of(node, operation, depth).orElseThrow();
    }

    private static TreeTraversal traverse(ResourceConfiguration configuration, Operation operation) {
        return TreeTraversal.of(configuration.tree(), operation, configuration.tree().roots().getFirst().resource(),
                CheckSlots.unlimited());
    }

    private static ResourceConfiguration read(String rm) {
        Element cluster = Xml.parse("<cluster><rm>" + rm + "</rm></cluster>");
        ResourceRules.Reader reader = new ResourceRules.Reader().add("service.sh", Xml.parse(
                "<resource-agent name='service'><parameters><parameter name='name' primary='1'/></parameters>"
                + "<actions><action name='start'/><action name='stop'/></actions></resource-agent>"));
        OcfName.in(cluster).forEach((name, elements) -> reader.addOcf(name,
                "/usr/lib/ocf/resource.d/" + name.provider() + "/" + name.type(), said(name), elements));
        return ResourceConfiguration.read(cluster, reader.rules(), Defaults.FOR_ALL);
    }

    private static Optional<Element> said(OcfName name) {
        return switch (name.type()) {
            case "IPaddr2" -> Optional.of(Xml.parse(ADDRESS));
            case "nginx" -> Optional.of(Xml.parse(NGINX));
            case "Stateful" -> Optional.of(Xml.parse(STATEFUL));
            default -> Optional.empty();
        };
    }
}
