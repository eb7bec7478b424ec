package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;

/** A start or a stop meets an update, a command or a crash of rgmanager at the worst moment. */
class InterruptedOperationsTest {
    private static final String CONF = Simulation.text("three-nodes.conf");
    private static final String WEB = "service:web";
    private static final String DB = "service:db";
    private static final String MAIL = "service:mail";
    private static final String WEB_ADDRESS = "<ip address=\"10.1.0.1\"/>";
    private static final String DB_ADDRESS = "<ip address=\"10.1.0.2\"/>";
    private static final String ADDRESS_GOES_TO_WEB =
            CONF.replace(DB_ADDRESS, "").replace(WEB_ADDRESS, WEB_ADDRESS + DB_ADDRESS);

    private final List<String> trace = new ArrayList<>();

    /** All services run on node1 at first. No manager may find a lock that it cannot explain. */
    private void play(Consumer<Script> steps) {
        Script.play(Script.cluster(CONF).tracedTo(trace::add), script -> {
            script.startAll();
            List.of(WEB, DB, MAIL).forEach(service -> script.place(service, 1));
            steps.accept(script);
        });
        assertThat(trace).noneMatch(line -> line.contains("is not in the configuration, so it cannot be stopped"));
    }

    private static String renamed(String from, String to) {
        return CONF.replace("<service name=\"" + from + "\"", "<service name=\"" + to + "\"");
    }

    @Test
    void answersARelocationWhoseTargetWaitsForAResourceOfTheSource() {
        play(script -> {
            var update = script.nextVersion(ADDRESS_GOES_TO_WEB);
            script.node(2).configure(update);
            script.runFor(5);

            script.command(1, ServiceRequest.RELOCATE, WEB, 2);

            script.node(1).configure(update);
            script.node(3).configure(update);
            script.await("web has the address", () -> IntStream.rangeClosed(1, 3)
                    .anyMatch(node -> script.resources(WEB, node).contains("ip:10.1.0.2")));
        });
    }

    @Test
    void releasesARemovedFailedServiceAfterTwoCrashes() {
        play(script -> {
            failToStopDb(script);
            script.update(renamed("db", "sql"));
            script.runFor(5);

            crashTwiceBeforeAgreement(script);

            script.command(2, ServiceRequest.DISABLE, DB, 0);
            script.awaitEveryService();
        });
    }

    @Test
    void releasesAServiceThatIsRemovedBetweenTwoCrashes() {
        play(script -> {
            var stop = script.hang("script:db", "stop", () -> script.ask(1, ServiceRequest.STOP_USER, DB, 0));
            script.process(1, "rgmanager").end();
            stop.release();
            script.update(renamed("db", "sql"));

            crashAgainBeforeAgreement(script);

            script.awaitEveryService();
        });
    }

    @Test
    void finishesAStopAfterACrashThoughAFailedServiceHasOneOfTheResources() {
        play(script -> {
            failToStopDb(script);
            script.update(ADDRESS_GOES_TO_WEB);
            script.runFor(5);
            var stop = script.hang("script:web", "stop", () -> script.ask(1, ServiceRequest.DISABLE, WEB, 0));

            script.process(1, "rgmanager").end();
            script.runFor(1);
            stop.release();

            script.await("web has stopped", () -> script.resources(WEB, 1).isEmpty());
        });
    }

    @Test
    void releasesAServiceThatIsRemovedWhileItsStartWaits() {
        play(script -> {
            script.command(1, ServiceRequest.FREEZE, DB, 0);
            // sql needs the resources of the frozen db, and only node2 may start it.
            script.update(renamed("db", "sql").replace("recovery=\"relocate\"", "domain=\"second\"")
                    .replace("</failoverdomains>", "<failoverdomain name='second' restricted='1'>"
                            + "<failoverdomainnode name='node2'/></failoverdomain></failoverdomains>"));
            script.runFor(4);
            // The update that removes sql lasts until the new service is cleaned up. The crash comes in that time.
            var cleanUp = script.site().agents().hold("ip:10.1.0.4", "stop");
            var probe = script.site().agents().hold("ip:10.1.0.4", "probe");
            script.update(CONF.replace("</rm>", "<service name='ftp'><ip address='10.1.0.4'/></service></rm>"));
            script.runFor(4);
            // Only a resource whose probe has no answer is cleaned up.
            probe.fail();
            script.await("node2 cleans up ftp", () -> script.site().agents().isChanging(script.node(2).machine()));

            script.process(2, "rgmanager").end();
            script.runFor(1);
            cleanUp.release();

            script.awaitEveryService();
        });
    }

    @Test
    void doesNotRestartARemovedServiceWhoseCheckFailsAfterUnfreezing() {
        play(script -> {
            script.command(1, ServiceRequest.FREEZE, MAIL, 0);
            script.update(renamed("mail", "post"));
            script.runFor(5);
            script.kill(MAIL, "script:mail", 1);
            var started = new ArrayList<String>();
            script.site().agents().watch((_, service, _, operation) -> started.add(operation + " " + service));

            // node1's manager misses the command, so the next one adopts the service and checks it.
            var owner = script.process(1, "rgmanager");
            owner.pause();
            script.command(2, ServiceRequest.UNFREEZE, MAIL, 0);
            owner.end();
            script.runFor(30);

            assertThat(started).contains("stop " + MAIL).doesNotContain("start " + MAIL);
        });
    }

    @Test
    void disablingARecoveringServiceElsewhereDoesNotHideItsFailedStop() {
        play(script -> {
            var stop = script.hang("script:db", "stop", () -> script.kill(DB, "ip:10.1.0.2", 1));
            script.ask(2, ServiceRequest.DISABLE, DB, 0);
            script.runFor(2);

            assertThat(script.record(2, DB).orElseThrow().state()).isEqualTo(ServiceState.RECOVERABLE);
            stop.fail();
            script.runFor(10);
        });
    }

    @Test
    void aPassingCheckDoesNotHideAFailedRestartOfASubtree() {
        // With so long a poll interval, the file system's check is due in every round.
        var conf = CONF.replace("status_poll_interval=\"2\"", "status_poll_interval=\"10\"")
                .replace(WEB_ADDRESS, "<fs name='data' device='/dev/data' __independent_subtree='1'>"
                        + "<script name='export' file='/etc/init.d/export'/></fs>");
        Script.play(conf, script -> {
            script.startAll();
            script.place(WEB, 1);

            // The mount succeeds although its agent fails, so its checks pass.
            script.hang("fs:data", "start", () -> script.kill(WEB, "fs:data", 1)).fail();

            script.await("the file system's child runs again", () -> IntStream.rangeClosed(1, 3)
                    .anyMatch(node -> script.resources(WEB, node).contains("script:export")));
        });
    }

    private static void failToStopDb(Script script) {
        script.hang("ip:10.1.0.2", "stop", () -> script.ask(1, ServiceRequest.STOP_USER, DB, 0)).fail();
        script.await("db has failed", () -> script.record(1, DB).filter(db -> db.is(ServiceState.FAILED)).isPresent());
    }

    private static void crashTwiceBeforeAgreement(Script script) {
        script.process(1, "rgmanager").end();
        crashAgainBeforeAgreement(script);
    }

    /** node1's next manager cleans up, holds the locks that it found while it waits for node3's report, and dies. */
    private static void crashAgainBeforeAgreement(Script script) {
        var silent = script.process(3, "rgmanager");
        silent.pause();
        script.runFor(4);
        script.process(1, "rgmanager").end();
        script.runFor(1);
        silent.resume();
    }
}
