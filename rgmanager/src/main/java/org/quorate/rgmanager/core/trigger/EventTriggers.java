package org.quorate.rgmanager.core.trigger;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.rgmanager.core.rule.ConfigPath;
import org.quorate.rgmanager.core.trigger.EventTrigger.Script;
import org.quorate.rgmanager.core.trigger.EventTrigger.Subject;

/**
 * All event triggers of a cluster.conf.
 *
 * @param all      in the order in which they run: by priority, then as they stand in the document; the last one is the
 *                 default, for any event
 * @param problems what was wrong with triggers that are passed over
 */
public record EventTriggers(List<EventTrigger> all, List<String> problems) {
    private static final int LAST_PRIORITY = 100;
    private static final int PRIORITY = 99;
    private static final int FIRST_STATE = 110;
    static final List<String> STATES = List.of("stopped", "starting", "started", "stopping", "failed",
            "uninitialized", "checking", "recoverable", "recovering", "disabled", "migrating");
    /** A script that thinks for longer than this in all hangs, unless its event says otherwise. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** As the original's listing names it; what it stands for is built in. */
    private static final EventTrigger DEFAULT = new EventTrigger("Default", LAST_PRIORITY, new Subject.Any(),
            new Script.BuiltIn(), TIMEOUT);

    public EventTriggers {
        all = List.copyOf(all);
        problems = List.copyOf(problems);
    }

    /** Reads {@code rm/events} up to the first event without a name. */
    public static EventTriggers read(ClusterConfig cluster) {
        Reader reader = new Reader(cluster, new ArrayList<>());
        List<EventTrigger> triggers = new ArrayList<>();
        ConfigPath.root(cluster.root(), "cluster").children("rm").children("events").childrenUpTo("event", "name")
                .forEach(event -> reader.trigger(event).ifPresent(triggers::add));
        triggers.add(DEFAULT);
        triggers.sort(Comparator.comparingInt(EventTrigger::priority));
        return new EventTriggers(triggers, reader.problems());
    }

    /** Which events an element with the same conditions as an event is for; empty if that is wrong, with a problem. */
    static Optional<Subject> subject(ClusterConfig cluster, ConfigPath element, String name,
            List<String> problems) {
        return new Reader(cluster, problems).subject(element, name);
    }

    private record Reader(ClusterConfig cluster, List<String> problems) {
        Optional<EventTrigger> trigger(ConfigPath event) {
            String name = event.attribute("name").orElseThrow();
            Optional<Script> script = event.attribute("file").<Script>map(Script.InFile::new)
                    .or(() -> Optional.of(event.text()).filter(t -> !t.isEmpty()).map(Script.Inline::new));
            if (script.isEmpty()) {
                return refuse(name, "has neither a file nor a script of its own");
            }
            int priority = event.attribute("priority").map(LeadingNumber::of).orElse(PRIORITY);
            if (priority < 1 || priority > LAST_PRIORITY) {
                return refuse(name, "has priority " + event.attribute("priority").orElseThrow()
                        + ", which is not 1 to 100");
            }
            int seconds = event.attribute("timeout").map(LeadingNumber::of).orElse(0);
            var limit = seconds < 1 ? TIMEOUT : Duration.ofSeconds(seconds);
            return subject(event, name).map(subject -> new EventTrigger(name, priority, subject, script.get(), limit));
        }

        Optional<Subject> subject(ConfigPath event, String name) {
            Optional<String> kind = event.attribute("class").map(k -> k.toLowerCase(Locale.ROOT));
            if (kind.isEmpty()) {
                return Optional.of(new Subject.Any());
            }
            return switch (kind.get()) {
                case "node" -> node(event, name);
                case "service", "resource", "rg" -> Optional.of(service(event));
                case "config", "reconfig" -> refuse(name, "has the class config, which is not supported");
                default -> refuse(name, "is for events of the unknown class " + kind.get());
            };
        }

        private Optional<Subject> node(ConfigPath event, String name) {
            Optional<Integer> id = event.attribute("node_id").map(LeadingNumber::of);
            if (id.filter(i -> i < 1).isPresent()) {
                return refuse(name, "has the invalid node id " + event.attribute("node_id").orElseThrow());
            }
            Optional<String> node = event.attribute("node");
            if (id.isEmpty() && node.isPresent()) {
                id = idOf(node.get());
                if (id.isEmpty()) {
                    return refuse(name, "is for node " + node.get() + ", which is not in clusternodes");
                }
            }
            return Optional.of(new Subject.Node(id, event.attribute("node_state").map(Reader::nodeState),
                    flag(event, "node_clean"), flag(event, "node_local")));
        }

        private Optional<Integer> idOf(String node) {
            return cluster.nodes().stream().filter(one -> one.hasId() && one.name().equalsIgnoreCase(node))
                    .findFirst().map(NodeConfig::id);
        }

        private static int nodeState(String state) {
            return switch (state.toLowerCase(Locale.ROOT)) {
                case "up" -> 1;
                case "down" -> 0;
                default -> LeadingNumber.of(state) == 0 ? 0 : 1;
            };
        }

        private static Optional<Boolean> flag(ConfigPath event, String attribute) {
            return event.attribute(attribute).map(v -> LeadingNumber.of(v) != 0);
        }

        private static Subject service(ConfigPath event) {
            return new Subject.Service(event.attribute("service"),
                    event.attribute("service_state").map(Reader::serviceState), event.attribute("service_owner"));
        }

        /** A state's number is that of the wire; any other text is its name. */
        private static String serviceState(String state) {
            int index = LeadingNumber.of(state) - FIRST_STATE;
            return index >= 0 && index < STATES.size() ? STATES.get(index) : state.toLowerCase(Locale.ROOT);
        }

        private <T> Optional<T> refuse(String event, String why) {
            problems.add("Event " + event + " " + why + "; ignoring it");
            return Optional.empty();
        }
    }

    /** As rg_test prints them, a line each. */
    public String listing() {
        StringBuilder text = new StringBuilder();
        int level = 0;
        for (EventTrigger trigger : all) {
            if (trigger.priority() != level) {
                level = trigger.priority();
                text.append("Event Priority Level ").append(level).append(":\n");
            }
            text.append(trigger.listing());
        }
        return text.toString();
    }
}
