package org.quorate.systemtest.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.quorate.agents.MetaDataText;
import org.quorate.agents.OcfName;
import org.quorate.change.RingSettings;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.network.AltName;
import org.quorate.config.placement.Amounts;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.ElementRule;
import org.quorate.config.schema.Live;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Element;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.agent.AgentFolder;
import org.quorate.rgmanager.agent.MetaDataCache;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.prediction.ChangePreview;
import org.quorate.systemtest.kit.Build;

/**
 * The reference's column "a change takes effect". Each attribute is changed in turn, and both files are given to the
 * functions by which the daemons read them. The mark must be that of the slowest reader that sees a difference.
 */
class TakesEffectTest {
    private static final Path AGENTS = Build.HOME.resolve("agents/scripts/src/main/sh");
    private static ResourceRules agents;

    @BeforeAll
    static void askTheAgents() throws Exception {
        var reader = new AgentFolder(AGENTS, MetaDataCache.none(), _ -> { }).read();
        var withOcf = variations("rm/service/ocf", Schema.type("ocf").orElseThrow().parameters())
                .flatMap(one -> Stream.of(one.before().root(), one.after().root())).toArray(Element[]::new);
        var metadata = MetaDataText.parse("<resource-agent name='a'><actions><action name='start'/>"
                + "<action name='stop'/></actions></resource-agent>");
        OcfName.in(withOcf).forEach((name, elements) -> reader.addOcf(name, "/" + name, metadata, elements));
        agents = reader.rules();
    }

    @Test
    void settingsTakeEffectAsMarked() {
        assertMarks(settings(Schema.cluster(), ""), TakesEffectTest::effectOfSetting);
    }

    @Test
    void resourcesRestartAsMarked() {
        var parameters = Schema.types().stream().filter(type -> !type.lacksAgent()).flatMap(type -> variations(
                (List.of("service", "vm").contains(type.name()) ? "rm/" : "rm/service/") + type.name(),
                type.parameters()));
        var common = Stream.concat(variations("rm/service/script", Schema.ofAnyResource()),
                variations("rm/service/script/action", Schema.action().attributes()));
        assertMarks(Stream.concat(parameters, common), (before, after) -> ChangePreview.ifAllRan(
                ServiceConfiguration.read(before, agents), ServiceConfiguration.read(after, agents)).stream()
                .anyMatch(ServiceChange::interrupts) ? Live.RESOURCE : Live.NOW);
    }

    @Test
    void exactlyTheTypesWithoutAnAgentAreMarked() {
        assertThat(Schema.types()).filteredOn(type -> !List.of("ocf", "primary").contains(type.name()))
                .allSatisfy(type -> assertThat(type.lacksAgent()).as(type.name())
                        .isEqualTo(agents.find(type.name()).isEmpty()));
    }

    private static void assertMarks(Stream<Variation> all, BiFunction<ClusterConfig, ClusterConfig, Live> effect) {
        var wrong = new ArrayList<String>();
        for (Variation one : all.toList()) {
            Live found = effect.apply(one.before(), one.after());
            if (found != one.rule().live()) {
                wrong.add(one + ": " + found + ", not " + one.rule().live());
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static Stream<Variation> settings(ElementRule element, String path) {
        return Stream.concat(variations(path, element.attributes()), element.children().stream()
                .flatMap(child -> settings(child, path.isEmpty() ? child.name() : path + "/" + child.name())));
    }

    private static Stream<Variation> variations(String path, List<AttributeRule> rules) {
        return rules.stream().map(rule -> new Variation(path, rule));
    }

    private static Live effectOfSetting(ClusterConfig before, ClusterConfig after) {
        // A member keeps the id with which it joined.
        if (!RingSettings.differences(before, after).isEmpty()
                || before.nodes().getFirst().id() != after.nodes().getFirst().id()) {
            return Live.CLUSTER;
        }
        if (!readAtStart(before).equals(readAtStart(after))) {
            return Live.DAEMON;
        }
        return readAtEachUpdate(before).equals(readAtEachUpdate(after)) ? Live.NEVER : Live.NOW;
    }

    private static List<Object> readAtStart(ClusterConfig config) {
        return List.of(QuorumDiskConfig.of(config).map(QuorumDiskConfig::fixedAtStart), config.dlm(),
                config.cman().waitForAll(), config.cman().multicast().ttl(), config.fence().overridePath());
    }

    private static List<Object> readAtEachUpdate(ClusterConfig config) {
        var node = config.nodes().getFirst();
        var services = ServiceConfiguration.read(config, agents);
        return List.of(Settings.of(config, node), node.altName().map(AltName::name), FencePolicy.of(config),
                node.methods(), node.unfence(), QuorumDiskConfig.of(config), config.logging().of("fenced"),
                config.logging().of("rgmanager"), config.rm(), services.domains().all(), services.triggers().all(),
                services.recipients(), services.maintained(), services.relations().checks(),
                Amounts.capacities(config.root()), KernelLocking.of(config).wanted(),
                config.root().children(AcceptedWarning.ELEMENT).map(Element::attributes).toList(),
                services.fencesAfterFailedStop(ServiceName.parse("a")));
    }
}
