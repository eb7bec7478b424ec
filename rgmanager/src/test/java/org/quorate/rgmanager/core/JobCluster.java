package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** A {@link World} with the service "job" and its script "job", and what an administrator does with it. */
final class JobCluster {
    static final ServiceName JOB = ServiceName.parse("job");
    static final String CENTRAL = "central_processing='1'";

    final World world;

    /**
     * A cluster that has had time to start its services.
     *
     * @param rm     attributes of {@code rm}
     * @param job    attributes of the service
     * @param others more elements below {@code rm}
     */
    JobCluster(int nodes, String rm, String job, String others) {
        world = new World(new Random(1), nodes, () -> Fixture.configuration(1, nodes, rm,
                "<service name='job' " + job + "><script name='job'/></service>" + others));
        pass(20);
    }

    JobCluster(String rm, String job) {
        this(3, rm, job, "");
    }

    void pass(int seconds) {
        world.runUntil(world.now().plus(Duration.ofSeconds(seconds)));
    }

    /** Asks on a node; returns the number under which {@link #answer} finds the answer. */
    long ask(int node, ServiceRequest request, int target) {
        return world.ask(world.node(node), new RgRequest.Act(request, JOB, target, false));
    }

    RgReply.Ended answer(long client) {
        return (RgReply.Ended) world.answers.get(client);
    }

    /** Asks on any running node, and lets two seconds pass. */
    RgReply.Ended act(ServiceRequest request, int target) {
        long client = ask(any().id, request, target);
        pass(2);
        return answer(client);
    }

    void lockStarts(boolean locked) {
        world.ask(any(), new RgRequest.SetLock(locked));
        pass(1);
    }

    ServiceRecord record(ServiceName service) {
        return ((RgReply.Services) query(new RgRequest.ServicesQuery())).services().stream()
                .filter(record -> record.name().equals(service)).findFirst().orElseThrow();
    }

    ServiceRecord record() {
        return record(JOB);
    }

    /** The line "Waits for" of {@code clustat --why}. */
    String waitsFor() {
        return ((RgReply.Explained) query(new RgRequest.ExplainQuery(JOB))).explanation().waitsFor();
    }

    /** How often the script was started, on any node. */
    long starts() {
        return world.calls.stream().filter(call -> call.agent().line().equals("[start] script:job")).count();
    }

    /** The nodes on which something of the service runs. */
    List<Integer> runsOn() {
        return world.nodes().stream().filter(node -> node.running.containsKey(JOB)).map(node -> node.id).toList();
    }

    /** The script ends unasked on a node. */
    void kill(int node) {
        world.node(node).running.get(JOB).removeIf(path -> path.endsWith("script:job"));
    }

    String log() {
        return String.join("\n", world.story);
    }

    private RgReply query(RgRequest request) {
        return world.answers.get(world.ask(any(), request));
    }

    private Node any() {
        return world.nodes().stream().filter(node -> node.joining != 0).findFirst().orElseThrow();
    }
}
