package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.system.Paths;

/** Findings about programs that cluster.conf names and a machine lacks. */
class MissingProgramsTest {
    /** An agent of somebody's own, in a file that is not called like its type. */
    private static final String JOB_QUEUE = """
            #!/bin/sh
            [ "$1" = meta-data ] && echo '<resource-agent name="jobqueue"><parameters>
              <parameter name="name" primary="1"><content type="string"/></parameter>
              <parameter name="type" required="1"><content type="string"/></parameter>
              <parameter name="quick"><content type="boolean"/></parameter></parameters></resource-agent>'
            """;

    @TempDir Path machine;

    @BeforeEach
    void install() throws IOException {
        for (String agent : List.of("cluster/service.sh", "cluster/ip.sh", "cluster/script.sh", "cluster/fs.sh",
                "cluster/SAPInstance", "sbin/fence_here", "ocf/resource.d/heartbeat/Dummy")) {
            program(agent, "#!/bin/sh\n");
        }
        program("cluster/queues", JOB_QUEUE);
    }

    private void program(String name, String text) throws IOException {
        Path file = machine.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private static ClusterFile file(String inside) {
        return ClusterFile.parse(("<cluster name='c' config_version='1'><clusternodes>"
                + "<clusternode name='a' nodeid='1'/><clusternode name='b' nodeid='2'/></clusternodes>"
                + inside + "</cluster>").getBytes(UTF_8));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # a service, or a fencedevice | what node a has not | because
          <service name='s'><ip address='192.0.2.1'/></service> | - | all is there
          <service name='s' instances='all'><primary/></service> | - | a primary needs no agent
          <service name='s'><drbd name='r'><ip address='192.0.2.1'/></drbd></service> \
            | resource agent drbd for drbd "r" (line 1) | the schema knows the type, and nobody has installed it
          <service name='s'><SAPInstance InstanceName='x'/></service> | - | some files have no ending
          <service name='s'><jobqueue name='q' type='t'/></service> | - | an agent of one's own is one
          <service name='s'><nosuch name='q'/></service> | resource agent nosuch for nosuch "q" (line 1) | nobody's
          <service name='s'><ocf name='o' provider='heartbeat' type='Dummy'/></service> | - | an OCF agent
          <service name='s'><ocf name='o' provider='heartbeat' type='Smart'/></service> \
            | resource agent ocf:heartbeat:Smart for ocf "o" (line 1) | the provider has no such agent
          <service name='s' domain='d'><nosuch name='q'/></service> | - | a does not run the service
          <service name='s' domain='open'><nosuch name='q'/></service> \
            | resource agent nosuch for nosuch "q" (line 1) | it may fail over to a, outside its domain
          <service name='s'><script name='w' file='/no/such'/></service> | /no/such for script "w" (line 1) | no file
          <service name='s'><fs name='f' device='/dev/no' mountpoint='/no'><script name='w' file='/no/such'/></fs> \
            </service> | /dev/no for fs "f" (line 1) | the script may be on the device
          <service name='s'><nosuch name='q'/><fs name='f' device='/dev/no' mountpoint='/no'/></service> \
            | resource agent nosuch for nosuch "q" (line 1) | it may bring the device
          <fencedevice name='p' agent='fence_here'/> | - | a fence agent
          <fencedevice name='p' agent='fence_pcmk'/> | - | installing it would not help
          <fencedevice name='p' agent='fence_manual'/> | fence agent fence_manual for fencedevice "p" (line 1) | none
        """)
    void isNamed(String part, String missing, String because) {
        String rm = "<rm><failoverdomains>"
                + "<failoverdomain name='d' restricted='1'><failoverdomainnode name='b'/></failoverdomain>"
                + "<failoverdomain name='open'><failoverdomainnode name='b'/></failoverdomain>"
                + "</failoverdomains>" + part + "</rm>";
        var root = file(part.startsWith("<fence") ? "<fencedevices>" + part + "</fencedevices>" : rm).root();
        var programs = new MissingPrograms(new InstalledAgents(machine.resolve("cluster")),
                new OcfFolder(machine.resolve("ocf")), new AgentCatalogue(List.of(machine.resolve("sbin"))));
        assertThat(programs.of(root.orElseThrow(), Optional.of("a"))).as(because)
                .containsExactlyElementsOf(missing.equals("-") ? List.of() : List.of(missing));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # a script                | the finding
          ~#!/bin/sh CR LF~       | the first line ends with a carriage return
          ~BOM #!/bin/sh LF~      | it begins with a byte order mark
          ~#!/bin/sh LF : CR LF~  | -
          ~#!/bin/perl -w CR LF~  | -
        """)
    void namesAScriptSavedOnWindows(String text, String trait) throws IOException {
        program("job", text.replace("BOM ", "\uFEFF").replace(" CR", "\r").replace(" LF", "\n"));
        var script = machine.resolve("job");
        var root = file("<rm><service name='s'><script name='w' file='" + script + "'/></service></rm>").root();
        var programs = new MissingPrograms(new InstalledAgents(machine.resolve("cluster")),
                new OcfFolder(machine.resolve("ocf")), new AgentCatalogue(List.of()));
        assertThat(programs.of(root.orElseThrow(), Optional.empty())).isEqualTo(trait.equals("-") ? List.of()
                : List.of("Unix version of " + script + " (" + trait + "; convert it with dos2unix) for script \"w\""
                        + " (line 1)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<rm><events><event name='e' file='job'/></events></rm>", "<rm><notify program='@'/></rm>",
        "<rm><check name='c' program='@ -v'/></rm>", "<quorumd><heuristic program='@'/></quorumd>",
        "<rm><vm name='v' status_program='@'/></rm>", "<rm><service name='s'><job name='j'/></service></rm>",
        "<rm><service name='s'><lvm name='l'/><script name='w' file='@'/></service></rm>",
        "<fencedevices><fencedevice name='d' agent='job'/></fencedevices>",
        "<fencedevices><fencedevice name='d' passwd_script='@'/></fencedevices>"})
    void namesAWindowsScriptWhereverItIsUsed(String use) throws IOException {
        program("cluster/job", "#!/bin/sh\r\n");
        var folder = machine.resolve("cluster");
        var programs = new MissingPrograms(new InstalledAgents(folder), new OcfFolder(machine.resolve("ocf")),
                new AgentCatalogue(List.of(folder)));
        assertThat(programs.of(file(use.replace("@", folder + "/job")).root().orElseThrow(), Optional.empty()))
                .anyMatch(line -> line.startsWith("Unix version of " + folder + "/job (the first line ends"));
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # the last branch | in the resource                      | the finding                        | a lack
          *) exit 1       |                                      | every check would fail             | true
          *) echo usage   |                                      | checks cannot tell whether it runs | false
          status) pidof x |                                      |                                    | false
          *) exit 1       | <action name='status' interval='0'/> |                                    | false
          *) exit 1       | <action name='status' interval='9'/> | every check would fail             | true
        """)
    void namesAScriptWithoutStatus(String branch, String inside, String effect, boolean lack) throws IOException {
        program("job", "#!/bin/sh\ntouch $0.ran\ncase $1 in start) ;; stop) ;; " + branch + " ;; esac\n");
        var script = machine.resolve("job");
        var root = file("<rm><resources><script name='w' file='" + script + "'>" + (inside == null ? "" : inside)
                + "</script></resources><service name='s'><script ref='w'/></service></rm>").root().orElseThrow();
        var programs = new MissingPrograms(new InstalledAgents(machine.resolve("cluster")),
                new OcfFolder(machine.resolve("ocf")), new AgentCatalogue(List.of()));

        assertThat(programs.of(root, Optional.empty())).isEqualTo(effect == null ? List.of()
                : List.of("status action in " + script + " (" + effect + "; add one) for script \"w\" (line 1)"));
        assertThat(Inspection.of(ClusterConfig.despiteErrors(root), "a", new Paths(machine), programs).lacks())
                .hasSize(lack ? 1 : 0);
        assertThat(machine.resolve("job.ran")).doesNotExist();
    }

    /** A search of all services or resources for each service would take a minute. */
    @Test
    @Timeout(15)
    void resolvesReferencesAndDomainsInLinearTime() {
        int count = 50_000;
        var shared = IntStream.range(0, count).mapToObj("<script name='w%d' file='/no/such'/>"::formatted);
        var services = IntStream.range(0, count).mapToObj(n -> "<service name='s%d' domain='%s'><script ref='w%1$d'/>"
                .formatted(n, n == count - 1 ? "open" : "d") + "</service>");
        var root = file("<rm>" + services.collect(Collectors.joining()) + "<failoverdomains><failoverdomain name='d'"
                + " restricted='1'/></failoverdomains><resources>" + shared.collect(Collectors.joining())
                + "</resources></rm>").root().orElseThrow();
        var programs = new MissingPrograms(new InstalledAgents(machine.resolve("cluster")),
                new OcfFolder(machine.resolve("ocf")), new AgentCatalogue(List.of()));

        assertThat(programs.of(root, Optional.of("a"))).containsExactly("/no/such for script \"w49999\" (line 1)");
    }

    @Test
    void limitsTheNumberOfFindings() {
        var types = IntStream.range(0, 70).mapToObj(number -> "<type" + number + " name='t'/>")
                .collect(Collectors.joining());
        var root = file("<rm><service name='s'>" + types + "</service></rm>").root().orElseThrow();
        var programs = new MissingPrograms(new InstalledAgents(machine.resolve("cluster")),
                new OcfFolder(machine.resolve("ocf")), new AgentCatalogue(List.of()));
        assertThat(programs.of(root, Optional.empty())).hasSize(51)
                .last().isEqualTo("20 other required programs, files or devices");
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # a resource | findings | because
          <jobqueue name='q' type='schedd'/> | - | right by the agent's own words
          <jobqueue name='q'/> | error parameter-missing | it needs a type
          <jobqueue name='q' type='t' speed='9'/> | warning attribute-unknown | it knows no speed
          <jobqueue name='q' type='t' quick='perhaps'/> | warning bool | quick is yes or no
          <nosuch name='q'/> | warning type-unknown | nobody has it
        """)
    void parametersAreJudgedByTheAgentsOwnMetaData(String resource, String findings, String because) {
        var agents = new InstalledAgents(machine.resolve("cluster"));
        var problems = ClusterValidation.of(file("<rm><service name='s'>" + resource + "</service></rm>"),
                agents::own).problems();
        assertThat(problems.stream().filter(problem -> problem.severity() != Problem.Severity.NOTICE)
                .map(problem -> problem.severity() + " " + problem.code()).toList()).as(because)
                .isEqualTo(findings.equals("-") ? List.of() : List.of(findings));
    }
}
