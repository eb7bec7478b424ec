package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;

/**
 * The suite's own files and then Java's are replaced below daemons that run: neither they nor the service notice, and
 * they go on starting agents.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class ReplacedFilesTest {
    /** Another version: its jars are longer, and have other bytes in the same places. */
    private static final String OVERWRITE = """
            cd /usr/lib/quorate
            for file in *.jar aot/*; do
                if [ -e $file ]; then cat $file $file | tr a-y b-z > /tmp/new; cat /tmp/new > $file; fi
            done
            """;
    /** What an update within the same folder leaves of what Java starts processes with. */
    private static final String UPDATE_JAVA = """
            cd "$(cat /usr/lib/quorate/jdk)/lib"
            sed "s/$(sed -n 's/^JAVA_VERSION="\\(.*\\)"/\\1/p' ../release)/25.9.9/g" jspawnhelper > new
            ! cmp -s new jspawnhelper && chmod 755 new && mv new jspawnhelper
            """;
    /** An update that brings a folder of its own and removes the one before. */
    private static final String MOVE_JAVA = """
            jdk=$(cat /usr/lib/quorate/jdk)
            mkdir /usr/lib/jvm/updated-25
            cd $jdk
            cp -a bin conf lib release /usr/lib/jvm/updated-25
            rm -rf $jdk
            """;

    @TempDir
    private static Path folder;
    private static Machines machines;

    @BeforeAll
    static void aClusterWithAService() throws Exception {
        machines = Machines.boot(folder, 2);
        try {
            for (Blade machine : machines.all()) {
                machines.install(Build.TREE, machine);
            }
            machines.configure();
            machines.everywhere("for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit; done");
            machines.owner();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    @AfterEach
    void theServiceWasNeverOnBoth() {
        assertThat(machines.twice()).isEmpty();
    }

    @AfterAll
    static void close() throws IOException {
        if (machines != null) {
            try (Machines ending = machines) {
                ending.report(Path.of("target", "operation"));
            }
        }
    }

    @Test
    @Order(1)
    void aTreeCopiedOverTheOneThatRunsHarmsNobody() throws Exception {
        Blade owner = machines.owner();
        var before = daemons(owner);
        machines.install(Build.TREE, owner);
        machines.sh(owner, OVERWRITE);
        killTheService(owner);
        assertThat(daemons(owner)).isEqualTo(before);
        machines.install(Build.TREE, owner);
        assertThat(machines.switched()).as("nobody was fenced").isEmpty();
    }

    @Test
    @Order(2)
    void aJavaReplacedInPlaceLeavesTheDaemonsAbleToStartAgents() {
        machines.everywhere(UPDATE_JAVA);
        killTheService(machines.owner());
    }

    @Test
    @Order(3)
    void aCrashedDaemonIsStartedByTheJavaThatIsThereThen() {
        Blade owner = machines.owner();
        machines.everywhere(MOVE_JAVA);
        killTheService(owner);
        var before = daemons(owner);
        for (String daemon : new String[] {"fenced", "rgmanager"}) {
            owner.signal(daemon, "KILL");
            machines.await("another " + daemon, () -> owner.pidOf(daemon).orElse(0) != before.get(daemon)
                    && owner.run("test", "-d", "/proc/" + owner.pidOf(daemon).orElse(0)).success());
        }
        machines.await("it manages the service", () -> owner.run("clustat").out().contains("started"));
    }

    /** By daemons of the other machine, which have run since before all that. */
    @Test
    @Order(4)
    void aNodeIsFencedAndItsServiceTakenOver() {
        Blade owner = machines.owner();
        owner.powerOff();
        machines.await("the service on the other machine", () -> machines.running().size() == 1);
        assertThat(machines.sh(machines.other(owner), "cat /var/log/cluster/fenced.log"))
                .contains("success: fenced by method 1");
    }

    private static void killTheService(Blade owner) {
        Optional<String> before = machines.process(owner);
        owner.run("kill", "-KILL", before.orElseThrow()).text();
        machines.await("another process", () -> machines.process(owner).filter(now -> !now.equals(before.get()))
                .isPresent());
    }

    private static Map<String, Long> daemons(Blade machine) {
        return Machines.daemons().collect(Collectors.toMap(name -> name, name -> machine.pidOf(name).orElse(0)));
    }
}
