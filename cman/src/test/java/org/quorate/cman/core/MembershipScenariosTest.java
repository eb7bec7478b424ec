package org.quorate.cman.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.quorum.StorageFencing;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.VotingText;
import org.quorate.config.AccessGuard;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;

/**
 * Courses of events as plain files: at the margin what is fed in, indented what must come out, with the numbers of the
 * nodes that say it in front. With {@code -Dscenarios.rewrite=true} the files are rewritten with what does come out,
 * for a person to read.
 */
class MembershipScenariosTest {
    private static final Path FOLDER = Path.of("src/test/resources/org/quorate/cman/core/scenarios");
    private static final long QDISKD = 4;
    private static final String INDENT = "        ";

    /** Every reason that membership can give. */
    private static final List<String> REASONS = List.of(
            "quorate with", "not quorate with", " failed", " left", " joined", " is absent",
            "rejoined without state", "rejoined before its locks were given away", "nodes for quorum are back",
            " is fenced (agent, by node ", " is fenced (override, by node ",
            "killed by node 1 because it has rejoined the cluster with existing state",
            "must exit: it has rejoined the cluster with existing state", "by cman_tool kill",
            "resetting this node: it was fenced",
            "its cluster is ", "its cluster.conf has version", "node id 1 is already used by",
            "its clock is behind",
            "died while it held state", "leaving the cluster", "forced leave",
            "is in use", "loading cluster.conf", "lost the quorum device", "for the quorum disk",
            "another program of this node is in group", "not in group", "is unknown", "is not a member",
            "is leaving already", "still needs the cluster", "votes makes the quorum",
            "votes for that node make the quorum",
            "is older than", "not a member yet", "the quorum device is", "is the name of a node", "has a name and",
            "there is no quorum device", "the quorum device is alive", "taking over, as no member knows",
            "taking over as one of the last two", "taking over by order", "and the absent nodes off",
            "has not stored the voting record", "no voting record, so no vote", "an override fences",
            "arming the watchdog", "this node holds no lock", "its settings have changed", "is too old for",
            "for the watchdog of", "ran without a watchdog", "no majority has confirmed", "confirms this node again",
            "this node runs no service", "cannot be recovered by its watchdog", "cannot take locks again",
            " is fenced (watchdog, by node ", "it goes on alone", "has not confirmed the membership",
            "takes its votes along", "has brought a view without", "the other nodes is stuck", "as a daemon asks");

    static Stream<String> scenarios() throws IOException {
        try (var files = Files.walk(FOLDER)) {
            return files.filter(Files::isRegularFile).map(f -> FOLDER.relativize(f).toString())
                    .sorted().toList().stream();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void aCourseOfEventsComesOutAsWritten(String file) throws IOException {
        var expected = Files.readString(FOLDER.resolve(file));
        var actual = new Player().play(expected);
        if (Boolean.getBoolean("scenarios.rewrite")) {
            Files.writeString(FOLDER.resolve(file), actual);
        }
        assertThat(actual).isEqualTo(expected);
    }

    @Test
    void everyReasonOccursInSomeScenario() throws IOException {
        var all = new StringBuilder();
        for (var file : scenarios().toList()) {
            all.append(Files.readString(FOLDER.resolve(file)));
        }
        assertThat(all.toString()).contains(REASONS);
    }

    /** Feeds a scenario's lines in and writes down what comes out. */
    private static final class Player {
        private final SimulatedCluster cluster = new SimulatedCluster();
        private final TreeMap<String, String> given = new TreeMap<>();
        private final TreeMap<Integer, Long> remembered = new TreeMap<>();

        /** The texts in the status blocks of the quorum disk, by node. */
        private final TreeMap<Integer, String> blocks = new TreeMap<>();
        /** The last lease of each node's qdiskd. */
        private final TreeMap<Integer, CmanRequest.LeaseDevice> leases = new TreeMap<>();
        /** What each node's cmand last asked its qdiskd to store. */
        private final TreeMap<Integer, String> toStore = new TreeMap<>();
        private final List<SimulatedCluster.Told> told = new ArrayList<>();

        String play(String scenario) {
            var out = new StringBuilder();
            for (String line : scenario.lines().toList()) {
                if (line.startsWith(" ")) {
                    continue;
                }
                out.append(line).append('\n');
                if (!line.isEmpty() && !line.startsWith("#")) {
                    feed(line.split(" +"));
                    settle();
                    results().forEach(result -> out.append(INDENT).append(result).append('\n'));
                }
            }
            return out.toString();
        }

        /** Lets the cluster come to rest, and plays the part of each qdiskd that has sent a lease. */
        private void settle() {
            cluster.settle();
            var news = cluster.told();
            told.addAll(news);
            for (var one : news) {
                if (one.effect() instanceof MembershipEffect.Reply(_, _, CmanReply.Partition partition)
                        && cluster.node(one.node()) != null) {
                    toStore.put(one.node(), partition.records());
                    cluster.ask(one.node(), QDISKD, partition.awaitChange());
                    if (!given.containsKey("disk_hangs")) {
                        cycle(one.node());
                    }
                }
            }
            if (!news.isEmpty()) {
                settle();
            }
        }

        private void cycle(int node) {
            var lease = leases.get(node);
            if (!lease.granted().isEmpty() && !toStore.getOrDefault(node, "").isEmpty()) {
                blocks.put(node, toStore.get(node));
                cluster.ask(node, QDISKD, lease(lease.granted(), lease.untilNanos()));
            }
        }

        private CmanRequest.LeaseDevice lease(List<NodeId> granted, long until) {
            return new CmanRequest.LeaseDevice("disk", granted, until, !granted.isEmpty(),
                    List.copyOf(blocks.values()));
        }

        private void ask(int node, long client, CmanRequest request) {
            if (request instanceof CmanRequest.LeaseDevice lease && leases.put(node, lease) == null) {
                cluster.ask(node, QDISKD, CmanReply.Partition.NONE.awaitChange());
            }
            cluster.ask(node, client, request);
        }

        private void feed(String[] words) {
            switch (words[0]) {
                case "given" -> Arrays.stream(words).skip(1).forEach(w -> given.put(key(w), value(w)));
                case "start" -> numbers(words, 1).forEach(n -> start(n, List.of()));
                case "start-as" -> start(number(words, 1), Arrays.asList(words).subList(2, words.length));
                case "view" -> cluster.view(numbers(words, 1));
                case "crash" -> numbers(words, 1).forEach(cluster::crash);
                case "blank" -> {
                    numbers(words, 1).forEach(remembered::remove);
                    numbers(words, 1).forEach(cluster::loseFile);
                }
                case "files" -> cluster.nodes().keySet().forEach(n -> VotingText.write(cluster.file(n)).lines()
                        .forEach(line -> told.add(new SimulatedCluster.Told(n, new MembershipEffect.Warn(line)))));
                case "disk-hangs" -> cluster.hangDisk(number(words, 1));
                case "watchdog-busy" -> cluster.busyWatchdogs().add(number(words, 1));
                case "watchdog-free" -> cluster.busyWatchdogs().remove(number(words, 1));
                case "cut-off" -> cluster.post(cluster.node(number(words, 1)),
                        new MembershipEvent.StorageCut(new NodeId(number(words, 2)), number(words, 3)));
                case "access" -> cluster.post(cluster.node(number(words, 1)), new MembershipEvent.AccessTold(
                        MembershipEvent.Access.valueOf(words[2])));
                case "last-feeds" -> cluster.lastFeeds().forEach((n, when) -> told.add(new SimulatedCluster.Told(n,
                        new MembershipEffect.Warn("last fed at " + Moment.START.until(when).toMillis() + " ms"))));
                case "quorum-disk-cycle" -> cycle(number(words, 1));
                case "quorum-disk-erased" -> blocks.clear();
                case "stop" -> cluster.stop(number(words, 1));
                case "go" -> cluster.go(number(words, 1));
                case "cut" -> cluster.cut(number(words, 1), number(words, 2));
                case "heal" -> cluster.heal();
                case "passes" -> cluster.pass(Duration.ofMillis(number(words, 1)));
                case "lost-client" -> cluster.post(cluster.node(number(words, 1)),
                        new MembershipEvent.ClientGone(number(words, 2)));
                case "read", "read-other" -> {
                    var node = cluster.node(number(words, 1));
                    for (var word : Arrays.asList(words).subList(2, words.length)) {
                        given.put(key(word), value(word));
                    }
                    cluster.post(node, new MembershipEvent.ConfigurationRead(settings(),
                            words[0].equals("read-other")));
                }
                default -> ask(Integer.parseInt(words[0].substring("node".length())), number(words, 2),
                        request(Arrays.copyOfRange(words, 3, words.length)));
            }
        }

        private void start(int n, List<String> how) {
            var with = new TreeMap<>(given);
            how.forEach(w -> with.put(key(w), value(w)));
            var keep = new TreeMap<>(given);
            given.putAll(with);
            var node = cluster.start(n, Integer.parseInt(with.getOrDefault("id", "" + n)),
                    with.getOrDefault("cluster", "AMHA"), settings(),
                    remembered.getOrDefault(n, Long.parseLong(with.getOrDefault("seen", "0"))),
                    Integer.parseInt(with.getOrDefault("behind", "0")),
                    Integer.parseInt(with.getOrDefault("rules", "" + NodeReport.RULES)));
            if (with.containsKey("stand_in")) {
                node.standIn(with.get("stand_in").equals("running"));
            }
            leases.remove(n);
            given.clear();
            given.putAll(keep);
        }

        private Settings settings() {
            int count = Integer.parseInt(given.getOrDefault("nodes", "3"));
            int expected = Integer.parseInt(given.getOrDefault("expected", "" + count));
            int votes = Integer.parseInt(given.getOrDefault("votes", "1"));
            int version = Integer.parseInt(given.getOrDefault("version", "1"));
            boolean twoNode = given.getOrDefault("two_node", "0").equals("1");
            boolean cleanStart = given.getOrDefault("clean_start", "0").equals("1");
            var watchdog = Optional.of(Integer.parseInt(given.getOrDefault("watchdog", "0"))).filter(s -> s > 0).map(
                    s -> new WatchdogConfig("/dev/watchdog", Duration.ofSeconds(s), Duration.ofSeconds(10)));
            return SimulatedCluster.settings(version, count, s -> new Settings(version, configured(s.nodes()), votes,
                    expected, twoNode, cleanStart, s.shutdownTimeout(), s.devicePoll(), s.exchangeRetry(), s.silence(),
                    given.getOrDefault("wait_for_all", "0").equals("1"),
                    new Settings.Disk(Integer.parseInt(given.getOrDefault("disk", "0")), Duration.ofSeconds(18)),
                    given.containsKey("last_node_standing"), watchdog, watchdog.isPresent()
                            && !given.containsKey("fence_devices"), storage(s.nodes(), twoNode)));
        }

        /** With {@code storage}, each node has one fence method, which leaves it running. */
        private StorageFencing storage(List<ConfiguredNode> nodes, boolean twoNode) {
            var names = nodes.stream().map(ConfiguredNode::name).toList();
            return !given.containsKey("storage") ? StorageFencing.NONE : new StorageFencing(names,
                    List.of(new FenceMethod("disks", List.of())), twoNode, names.stream().filter(_ -> !twoNode)
                            .collect(Collectors.toMap(name -> name, _ -> AccessGuard.KEY)));
        }

        /** The usual nodes, or those that are given as {@code names=node1,node4}: the second has number 2 then. */
        private List<ConfiguredNode> configured(List<ConfiguredNode> usual) {
            var names = given.getOrDefault("names", "");
            if (names.isEmpty()) {
                return usual;
            }
            var nodes = new ArrayList<ConfiguredNode>();
            for (var name : names.split(",")) {
                nodes.add(new ConfiguredNode(new NodeId(nodes.size() + 1), new NodeName(name), 1));
            }
            return nodes;
        }

        private CmanRequest request(String[] words) {
            return switch (words[0]) {
                case "subscribes" -> new CmanRequest.Subscribe(words.length > 1);
                case "joins" -> new CmanRequest.JoinGroup(words[1], words.length > 2);
                case "leaves-group" -> new CmanRequest.LeaveGroup(words[1]);
                case "holds" -> new CmanRequest.HoldState(words[1], true);
                case "sleeps" -> new CmanRequest.HoldState(words[1], true, true);
                case "releases" -> new CmanRequest.HoldState(words[1], false);
                case "runs" -> new CmanRequest.ReportServices(Integer.parseInt(words[1]));
                case "sends" -> new CmanRequest.Send(words[1], Long.parseLong(words[2]), 0, words[3].getBytes(
                        StandardCharsets.US_ASCII));
                case "sends-confirmed" -> new CmanRequest.SendConfirmed(words[1], Long.parseLong(words[2]),
                        words[3].getBytes(StandardCharsets.US_ASCII));
                case "sends-to" -> new CmanRequest.Send(words[1], Long.parseLong(words[2]),
                        Integer.parseInt(words[3]), words[4].getBytes(StandardCharsets.US_ASCII));
                case "reports" -> new CmanRequest.ReportFenced(new NodeId(Integer.parseInt(words[1])),
                        Long.parseLong(words[2]), words[3]);
                case "answers" -> new CmanRequest.AnswerShutdown(Long.parseLong(words[1]), words[2].equals("yes"));
                case "leave" -> new CmanRequest.Leave(Arrays.asList(words).contains("force"),
                        Arrays.asList(words).contains("remove"));
                case "kill" -> new CmanRequest.Kill(words[1],
                        String.join(" ", Arrays.asList(words).subList(2, words.length)));
                case "status" -> new CmanRequest.StatusQuery();
                case "expected" -> new CmanRequest.SetExpectedVotes(Integer.parseInt(words[1]));
                case "votes" -> new CmanRequest.SetVotes(words.length > 2 ? words[2] : "",
                        Integer.parseInt(words[1]));
                case "activates" -> new CmanRequest.ActivateConfiguration(Integer.parseInt(words[1]));
                case "registers" -> new CmanRequest.RegisterDevice(words.length > 2 ? words[2] : "",
                        Integer.parseInt(words[1]));
                case "polls" -> new CmanRequest.PollDevice(words[1].equals("yes"));
                // leases until MILLISECONDS [for NODE...]
                case "leases" -> lease(
                        Stream.of(words).skip(4).map(id -> new NodeId(Integer.parseInt(id))).toList(),
                        Duration.ofMillis(Long.parseLong(words[2])).toNanos());
                case "unregisters" -> new CmanRequest.UnregisterDevice();
                default -> throw new IllegalArgumentException(String.join(" ", words));
            };
        }

        /** Equal lines of several nodes as one. */
        private List<String> results() {
            var byLine = new LinkedHashMap<String, TreeSet<Integer>>();
            for (var one : told) {
                if (one.effect() instanceof MembershipEffect.RememberEpoch(var epoch)) {
                    remembered.put(one.node(), epoch);
                }
                String line = given.containsKey("answers_shown")
                        && one.effect() instanceof MembershipEffect.Reply(var client, _, CmanReply.Done _)
                        && client != QDISKD ? "client " + client + " is answered" : line(one.effect());
                if (!line.isEmpty()) {
                    byLine.computeIfAbsent(line, _ -> new TreeSet<>()).add(one.node());
                }
            }
            told.clear();
            var lines = new ArrayList<String>();
            byLine.forEach((line, nodes) -> lines.add(nodes.toString().replaceAll("[\\[\\],]", "") + ": " + line));
            return lines;
        }

        private static String line(MembershipEffect effect) {
            if (effect instanceof MembershipEffect.TellClient(var client, var event)) {
                return switch (event) {
                    case CmanEvent.Delivered(var group, var epoch, var from, var payload) -> "client " + client
                            + " hears '" + new String(payload, StandardCharsets.US_ASCII) + "' of "
                            + from + " in group " + group + ", epoch " + epoch;
                    case CmanEvent.ShutdownAsked(var attempt, var removed) -> "client " + client
                            + " is asked whether to leave, attempt " + attempt + (removed ? ", removed" : "");
                    case CmanEvent.EpochInstalled(var epoch) -> "client " + client + " is told epoch "
                            + epoch.number();
                    case CmanEvent.NodeFenced _, CmanEvent.ConfigurationActive _ -> "";
                };
            }
            if (effect instanceof MembershipEffect.MarkState(var held)) {
                return held ? "holds state" : "holds no state";
            }
            if (effect instanceof MembershipEffect.Reply(_, _, CmanReply.Status status)) {
                return status.state() + (status.waitsFor().isEmpty() ? "" : ", waits for " + status.waitsFor())
                        + status.present().victims().stream().map(victim -> ", " + victim.name() + " is not fenced")
                                .collect(Collectors.joining())
                        + (status.overrideFences().isEmpty() ? "" : "; an override fences " + status.overrideFences()
                                + (status.present().takeover().stayOff() ? " for good" : ""));
            }
            return effect.line();
        }

        private static List<Integer> numbers(String[] words, int from) {
            return Arrays.stream(words).skip(from).map(Integer::valueOf).toList();
        }

        private static int number(String[] words, int at) {
            return Integer.parseInt(words[at].replace("ms", ""));
        }

        private static String key(String word) {
            return word.substring(0, word.indexOf('='));
        }

        private static String value(String word) {
            return word.substring(word.indexOf('=') + 1);
        }
    }
}
