package org.quorate.simulation.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;

/**
 * A run of the model, repeated with cmand's code. The run makes the free choices: who meets, the next votes, who
 * stores, installs, restarts or is fenced. The code decides each exchange from its own records, and the replay ends
 * where the two differ.
 */
final class Replay {
    private static final long STEP_MILLIS = Duration.ofMinutes(1).toMillis();

    private final ModelCluster cluster;
    /** How often the code has agreed with the model, by the kind of verdict. */
    private final Map<String, Integer> agreed = new TreeMap<>();
    /** For each node that the present takeover has switched off, the value of {@link #restarts} then. */
    private final Map<NodeName, Integer> offSince = new TreeMap<>();
    private final List<String> declined = new ArrayList<>();
    private Optional<String> departure = Optional.empty();
    /** The steps so far in which nodes have restarted. Each is long after the last. */
    private int restarts;
    /** The number of the present exchange; the first is 1. */
    private int exchange;
    /** The participants of the present exchange, the owners of the lock, and what the code has made of that. */
    private int met;
    private int owners;
    private Agreement agreement;
    /** The record that the present exchange has proposed or kept. */
    private VotingRecord next;

    /** Follows the lines of Spin's output that begin with an at sign. */
    Replay(ModelCluster cluster, String run) {
        this.cluster = cluster;
        run.lines().map(String::strip).filter(line -> line.startsWith("@ ")).takeWhile(_ -> departure.isEmpty())
                .forEach(line -> follow(line.split(" ")));
    }

    /** The first exchange in which the code does not do what the model does, and what it does instead. */
    Optional<String> departure() {
        return departure;
    }

    /** The exchanges in which the model may take over without an order, and the code's policy does not at once. */
    List<String> declined() {
        return declined;
    }

    Map<String, Integer> agreed() {
        return agreed;
    }

    private void follow(String[] words) {
        int[] values = Stream.of(words).skip(2).mapToInt(Integer::parseInt).toArray();
        switch (words[1]) {
            case "meet" -> meet(values[0], values[1], values[2], values[3] != 0, values[4], values[5] != 0);
            case "begin" -> offSince.clear();
            case "end" -> endTakeover();
            case "form" -> form(values);
            case "keep" -> next = agreement.history().formed().getFirst();
            case "install" -> cluster.nodes(values[0]).forEach(node -> node.install(next));
            case "restart" -> restart(values[0], values[1]);
            case "blank" -> cluster.participants(values[0]).getFirst().store(VotingHistory.BLANK);
            case "late" -> cluster.witness().store(VotingHistory.merge(List.of(cluster.witness().history(),
                    new VotingHistory(List.of(), cluster.nodes(values[0]).getFirst().file().all().toList()))));
            case "news" -> IntStream.range(0, Integer.SIZE).filter(since -> (values[2] >> since & 1) != 0)
                    .mapToObj(cluster.nodes(values[1]).getFirst()::entry)
                    .forEach(cluster.nodes(values[0]).getFirst().news()::add);
            default -> throw new IllegalArgumentException("the model prints an unknown step: " + words[1]);
        }
    }

    private void restart(int nodes, int lostMarks) {
        restarts++;
        for (var node : cluster.nodes(nodes)) {
            node.restart(node.isIn(lostMarks));
            offSince.putIfAbsent(node.name(), restarts);
        }
    }

    private void meet(int participants, int lockOwners, int exiting, boolean goesOn, int holders, boolean noOrder) {
        exchange++;
        met = participants;
        owners = lockOwners;
        agreement = cluster.meet(met, owners);
        compare("exits", names(exiting), names(agreement.survivors().mustDie().stream().map(NodeReport::name)));
        if (exiting != 0) {
            return;
        }
        // A takeover without absent nodes has nothing to wait for.
        boolean tookOver = agreement.record().isPresent() && !goesOn && noOrder && names(met).equals(names(-1));
        compare("goes on", goesOn, agreement.record().isPresent() && !tookOver);
        var kind = tookOver ? Takeover.Kind.STARTUP : agreement.takeover().kind();
        if (goesOn) {
            agreement.record().ifPresent(record ->
                    compare("holders", names(holders), names(record.holders().map(Holder::name))));
        } else if (kind != Takeover.Kind.NONE) {
            compare("takes over by itself", noOrder, true);
        }
        if (!goesOn && noOrder && kind != Takeover.Kind.STARTUP) {
            declined.add(exchange + ": takeover: " + kind);
        }
    }

    /** The values: whether it ends a takeover, the number, voters, doubled, who must store, who has, the entries. */
    private void form(int[] values) {
        boolean takeover = values[0] != 0;
        int number = values[1];
        var votes = cluster.votes(values[2], values[3]);
        var victims = List.<Holder>of();
        if (!takeover) {
            victims = agreement.record().orElseThrow().victims();
            compare("entries", cluster.nodes(~met).stream().filter(node -> entry(values, node) > 0)
                    .map(node -> node.entry(entry(values, node))).toList(), victims);
        }
        // The model's witness may miss the record of a takeover, which the code always gives to it.
        boolean witnessStores = cluster.witness().isIn(values[4]);
        if ((witnessStores || !takeover) && agreement.record().filter(own -> isSame(own.votes(), votes)).isPresent()) {
            compare("witness stores", witnessStores, agreement.diskStore().isPresent());
        }
        next = new VotingRecord(number, votes, cluster.nodes(met).stream().map(ModelNode::start).toList(), victims);
        cluster.participants(values[5]).forEach(one -> one.store(agreement.history().with(next)));
    }

    private static int entry(int[] values, ModelNode node) {
        return values[5 + node.id().number()];
    }

    /** The model's takeovers include all that a policy could choose, so the code gets an order for each. */
    private void endTakeover() {
        if (agreement.record().isPresent()) {
            return;
        }
        var begun = cluster.order(met, owners, TakeoverState.NONE, List.of()).takeover();
        compare("switches off", names(~met), names(begun.victims().stream().map(Holder::name)));
        var off = begun.victims().stream().filter(victim -> offSince.containsKey(victim.name())).toList();
        int last = off.stream().mapToInt(victim -> offSince.get(victim.name())).max().orElse(0);
        agreement = cluster.order(met, owners, begun, off.stream()
                .map(victim -> ModelCluster.off(victim, STEP_MILLIS * (last - offSince.get(victim.name())))).toList());
        compare("takeover ends with", names(met), names(agreement.record().stream().flatMap(VotingRecord::holders)
                .map(Holder::name)));
    }

    private static boolean isSame(VoteTable one, VoteTable other) {
        return one.nodes().equals(other.nodes()) && one.disk() == other.disk() && one.spare() == other.spare();
    }

    private void compare(String verdict, Object model, Object code) {
        if (!model.equals(code)) {
            departure = departure.or(() -> Optional.of(exchange + ": " + verdict + ": " + code + ", not " + model));
        } else if (!List.of(false, "-", List.of()).contains(model)) {
            agreed.merge(verdict, 1, Integer::sum);
        }
    }

    private String names(int set) {
        return names(cluster.nodes(set).stream().map(ModelNode::name));
    }

    private static String names(Stream<NodeName> nodes) {
        String all = nodes.map(NodeName::name).sorted().collect(Collectors.joining());
        return all.isEmpty() ? "-" : all;
    }
}
