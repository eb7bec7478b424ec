package org.quorate.tools.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.fencing.AgentCatalogue;

/** From the options of setup to cluster.conf, its faults, and the answers of its devices. */
class FencePlanTest {
    private static final ClusterPlan CLUSTER =
            new ClusterPlan("shop", List.of("a", "b"), Optional.empty(), false, Optional.empty());

    private static AgentCatalogue agents;

    @BeforeAll
    static void install(@TempDir Path folder) throws IOException {
        agents = ScriptedAgents.in(folder);
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # agents      | options                              | the first fault
        kdump ipmilan | a:ip=1 b:ip=2                        |
        xvm           |                                      |
        scsi          | devices=/dev/sdb                     |
        ipmilan       | ip=1 a:plug=1 b:plug=2               | target as device "power" of clusternode "a": 1
        apc           | ip=p login=u a:plug=1 b:port=01      | has the same target
        ipmilan       | a:ip=1 a:delay=5 b:ip=1              | has the same target
        ipmilan       | a:ip=1                               | "b" lacks ip
        apc           | ip=p a:plug=1 b:plug=2               | "a" lacks username
        """)
    void hasTheFaultsThatTheClusterWouldReport(String used, String options, String fault) {
        var faults = CLUSTER.faults(plan(used, options, null));

        if (fault == null) {
            assertThat(faults).isEmpty();
        } else {
            assertThat(faults).first().asString().contains(fault);
        }
    }

    @ParameterizedTest(name = "{0} as {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # agents       | options           | methods | the methods of a, and its unfencing
        kdump ipmilan  | a:ipport=9        |         | kdump; power ipport=9;
        ipmilan kdump  | kdump/timeout=9   |         | kdump timeout=9; power;
        scsi           |                   |         | power; power action=on
        mpath          | a:key=1           |         | power key=1; power action=on key=1
        p=apc s=scsi   |                   | p,s     | p action=off, s, p action=on; s action=on
        p=apc r=reset  |                   | p,r     | p action=off, r, p action=on;
        l=new r=new    |                   | l,r     | l action=off, r action=off, l action=on, r action=on;
        """)
    void givesEachAgentOnlyTheActionsThatItHas(String used, String options, String methods, String expected)
            throws IOException {
        var node = config(plan(used, options, methods)).node("a").orElseThrow();

        assertThat(Stream.concat(node.methods().stream().map(method -> method.devices()), Stream.of(node.unfence()))
                .map(devices -> devices.stream().map(FencePlanTest::inWords).collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; ")).strip()).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # agents      | options               | methods | the report about a
        ipmilan       |                       |         | ''
        ipmilan       | says=off              |         | problem: device power reports off, .*
        ipmilan       | says=nothing          |         | problem: fence_ipmilan: .*no route.*
        absent        |                       |         | problem: fence_absent: not found.*
        kdump ipmilan |                       |         | note: device kdump is not tested for a: it only waits .*
        kdump ipmilan | says=off              |         | note: device kdump .*;problem: device power reports off.*
        reset         |                       |         | note: device power is not tested for a: .* action status .*
        h=xvm i=xvm   | h/says=off            | h i     | note: device h calls a off.*
        h=xvm i=xvm   | h/says=off i/says=off | h i     | problem: device h .*;problem: device i .*
        scsi          | says=off              |         | note: device power answers, and lets a in .*
        scsi          | says=nothing          |         | problem: fence_scsi: .*
        p=apc s=scsi  | p/says=off s/says=off | p s     | problem: device p .*;note: device s .*
        p=apc m=manual |                      | p m     | ''
        """)
    void judgesTheAnswersAsTheRoutineTestsDo(String used, String options, String methods, String report)
            throws IOException, InterruptedException {
        assertThat(String.join(";", FenceProbe.report(agents, config(plan(used, options, methods)), "a")))
                .matches(report);
    }

    private static FencePlan plan(String used, String options, String methods) {
        return FencePlan.parse(words(used.replaceAll("(\\w+)(?= |$)", "fence_$1")), words(options), words(methods),
                CLUSTER.nodes(), agents::metadataIfInstalled);
    }

    private static List<String> words(String text) {
        return text == null ? List.of() : List.of(text.split(" "));
    }

    private static ClusterConfig config(FencePlan plan) throws IOException {
        return ClusterConfig.read(CLUSTER.configuration(plan)).orRefuse("plan");
    }

    private static String inWords(FenceDevice device) {
        return device.name() + Stream.concat(device.own().stream(), device.shared().stream())
                .filter(one -> !one.name().equals("agent")).map(one -> " " + one.name() + "=" + one.value())
                .collect(Collectors.joining());
    }
}
