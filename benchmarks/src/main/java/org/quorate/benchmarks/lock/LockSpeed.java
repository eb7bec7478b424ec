package org.quorate.benchmarks.lock;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Runs each workload on all services in turn, so that a change in the machine's load hits all alike.
 *
 * <p>{@code LockSpeed WORK-DIRECTORY REDIS-PORT ROUNDS}
 */
public final class LockSpeed {
    private static final Duration WARM_UP = Duration.ofSeconds(4);
    /** Three dlmds and the clients compile their code at the same time, which takes over a minute on two cores. */
    private static final int DLMD_WARM_UPS = 14;
    private static final int RELAY_WARM_UPS = 7;
    private static final Duration ROUND = Duration.ofMillis(600);
    private static final int CACHED = 1024;

    private LockSpeed() {}

    /** Prints the medians. */
    public static void main(String[] words) throws Exception {
        var services = new LinkedHashMap<String, LockService>();
        services.put("redis", _ -> new RedisLocks(Integer.parseInt(words[1])));
        services.put("jgroups", new JGroupsLocks());
        services.put("quorate", new QuorateLocks(Path.of(words[0]), 0));
        services.put("cached", new QuorateLocks(Path.of(words[0]), CACHED));
        for (int i = 0; i < RELAY_WARM_UPS; i++) {
            Workload.MANY_NAMES.run(relay(words[0], "netty"), WARM_UP);
        }
        for (int i = 0; i < DLMD_WARM_UPS; i++) {
            var service = services.get(i % 2 == 0 ? "quorate" : "cached");
            for (var workload : Workload.values()) {
                workload.run(service, workload == Workload.MANY_NAMES ? WARM_UP : ROUND);
            }
        }
        for (var service : services.values()) {
            Workload.HANDOFF.run(service, WARM_UP.dividedBy(4));
            Workload.MANY_NAMES.run(service, WARM_UP);
        }
        for (var workload : Workload.values()) {
            var results = new LinkedHashMap<String, List<Workload.Result>>();
            for (int round = 0; round < Integer.parseInt(words[2]); round++) {
                for (var service : services.entrySet()) {
                    results.computeIfAbsent(service.getKey(), _ -> new ArrayList<>())
                            .add(workload.run(service.getValue(), ROUND));
                }
                if (workload == Workload.MANY_NAMES) {
                    for (var name : List.of("relay", "netty")) {
                        results.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(workload.run(relay(words[0], name), ROUND));
                    }
                }
            }
            System.out.println(workload.title());
            results.forEach((name, rounds) -> print(name, rounds, results.get("redis")));
        }
        // JGroups has threads that would keep the process alive.
        System.exit(0);
    }

    private static LockService relay(String work, String name) {
        return node -> new RelayClient(Path.of(work, "n" + node, name + ".sock"));
    }

    private static void print(String name, List<Workload.Result> rounds, List<Workload.Result> redis) {
        var ratios = IntStream.range(0, rounds.size())
                .mapToDouble(round -> rounds.get(round).rate() / redis.get(round).rate()).sorted().toArray();
        int middle = rounds.size() / 2;
        System.out.printf(Locale.ROOT, "  %-8s %,11.0f pairs/s %7.2f x redis (%.2f to %.2f), most/fewest %.2f%n", name,
                rounds.stream().mapToDouble(Workload.Result::rate).sorted().toArray()[middle],
                ratios[middle], ratios[0], ratios[ratios.length - 1],
                rounds.stream().mapToDouble(Workload.Result::unfairness).sorted().toArray()[middle]);
    }
}
