package org.quorate.rgmanager.core.central;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.OptionalInt;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.central.EventStep.Loudness;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.policy.Ranking;
import org.quorate.rgmanager.core.policy.RecoveryChoice;

/** The functions that one run of an event script calls: a line each, answered by a line. */
public final class ScriptCalls {
    private final MasterView cluster;
    private final BuiltInRules rules;
    private final CentralEvent event;
    /** The code for {@code rg_error}, from the last operation or invalid call; never positive. */
    private int lastError;
    /** Whether the script called {@code stop_processing}; never reset. */
    private boolean enough;
    /** The last value given to {@code user_return}. */
    private OptionalInt userReturn = OptionalInt.empty();

    /** A script that is run for an event, and may use the rules that apply otherwise. */
    public ScriptCalls(MasterView cluster, BuiltInRules rules, CentralEvent event) {
        this.cluster = cluster;
        this.rules = rules;
        this.event = event;
    }

    /** Whether the script has said that nothing more is to be done about the event. */
    public boolean isEnough() {
        return enough;
    }

    /** What the script wants answered to a user. */
    public OptionalInt userReturn() {
        return userReturn;
    }

    /** What a call asks for, and the answer to it in the end: {@link EventStep.Reply}. */
    public EventStep call(String line) {
        var words = ScriptLine.of(line);
        if (words.isEmpty()) {
            return wrong("empty function call");
        }
        try {
            return call(words.getFirst(), words.subList(1, words.size()), line);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException misused) {
            return wrong("invalid arguments: " + line);
        }
    }

    private EventStep call(String function, List<String> words, String line) {
        return switch (function) {
            case "nodes_online" -> new EventStep.Reply(NodeLists.text(cluster.available()));
            case "service_list" ->
                    new EventStep.Reply(ScriptLine.line(cluster.declared().stream().map(ServiceName::text)
                    .toList()));
            case "service_status" -> status(service(words), words.size() > 1 && words.get(1).equals("1"));
            case "service_domain_info" -> domain(service(words));
            case "service_property" -> new EventStep.Reply(cluster.property(service(words), words.get(1)).orElse("")
                    .replaceAll("\\R", " "));
            case "service_start" -> rules.orders().start(service(words), NodeLists.subtract(nodes(words, 1),
                    nodes(words, 2)), this::code);
            case "service_stop" -> words.size() > 1 && !words.get(1).equals("0")
                    ? rules.orders().stop(service(words), true, this::code)
                    : rules.orders().halt(service(words), this::code);
            case "service_migrate" -> rules.orders().byOwner(ServiceRequest.MIGRATE, service(words),
                    Integer.parseInt(words.get(1)), this::code);
            case "service_freeze" -> byOwner(ServiceRequest.FREEZE, words);
            case "service_unfreeze" -> byOwner(ServiceRequest.UNFREEZE, words);
            case "service_convalesce" -> byOwner(ServiceRequest.CONVALESCE, words);
            case "allowed_nodes" -> new EventStep.Reply(NodeLists.text(cluster.allowed(service(words))));
            case "move_or_start" -> rules.placing().moveOrStart(service(words), nodes(words, 1),
                    event instanceof CentralEvent.User, this::code);
            case "union" -> fold(words, NodeLists::union);
            case "intersection" -> fold(words, NodeLists::intersection);
            case "delta" -> fold(words, NodeLists::delta);
            case "subtract" -> fold(words, NodeLists::subtract);
            case "shuffle" -> new EventStep.Reply(NodeLists.text(nodes(words, 0).stream()
                    .sorted(Ranking.byLoad(MemberChoice.ofAll(cluster))).toList()));
            case "debug", "info", "notice", "warning", "err", "crit", "alert", "emerg" -> new EventStep.Say(
                    Loudness.valueOf(function.toUpperCase(Locale.ROOT)),
                    line.strip().substring(function.length()).strip(), () -> new EventStep.Reply("0"));
            case "stop_processing" -> {
                enough = true;
                yield new EventStep.Reply("0");
            }
            case "user_return" -> {
                userReturn = OptionalInt.of(Integer.parseInt(words.getFirst()));
                yield new EventStep.Reply("0");
            }
            case "rg_error" -> new EventStep.Reply(String.valueOf(lastError));
            case "rg_error_string" -> new EventStep.Reply(ScriptCodes.result(lastError).text());
            default -> wrong("there is no function " + function);
        };
    }

    private EventStep wrong(String why) {
        lastError = ScriptCodes.ERR_INVALID;
        return new EventStep.Say(Loudness.WARNING, why,
                () -> new EventStep.Reply(String.valueOf(ScriptCodes.ERR_INVALID)));
    }

    private EventStep code(int code) {
        lastError = Math.min(code, 0);
        return new EventStep.Reply(String.valueOf(code));
    }

    private EventStep byOwner(ServiceRequest request, List<String> words) {
        IntFunction<EventStep> then = this::code;
        return rules.orders().byOwner(request, service(words), 0, then);
    }

    private static ServiceName service(List<String> words) {
        return ServiceName.parse(words.getFirst());
    }

    private static List<Integer> nodes(List<String> words, int index) {
        return index < words.size() ? NodeLists.parse(words.get(index).replace(' ', ',')) : List.of();
    }

    private static EventStep fold(List<String> words, BinaryOperator<List<Integer>> operation) {
        var result = nodes(words, 0);
        for (int i = 1; i < words.size(); i++) {
            result = operation.apply(result, nodes(words, i));
        }
        return new EventStep.Reply(NodeLists.text(result));
    }

    private EventStep status(ServiceName service, boolean all) {
        if (!cluster.has(service)) {
            return wrong("there is no service " + service);
        }
        var record = cluster.record(service);
        int owner = MasterView.ownerOf(record);
        boolean exceeded = RecoveryChoice.isExceeded(cluster.policy(service), cluster.restarts(service), cluster.now());
        var words = new ArrayList<String>();
        if (all) {
            words.add(String.valueOf(record.transition()));
            words.add(String.valueOf(record.flags()));
        }
        words.add(exceeded ? "1" : "0");
        words.add(String.valueOf(record.restarts()));
        words.add(String.valueOf(record.lastOwner()));
        words.add(String.valueOf(owner == 0 ? -1 : owner));
        words.add(record.frozen() ? "frozen" : record.state() == ServiceState.UNINITIALIZED ? "stopped"
                : record.state().text());
        return new EventStep.Reply(ScriptLine.line(words));
    }

    private EventStep domain(ServiceName service) {
        if (!cluster.has(service)) {
            return wrong("there is no service " + service);
        }
        var domain = cluster.domain(service);
        if (domain.isEmpty()) {
            return new EventStep.Reply("0 0 0 0");
        }
        var nodes = cluster.targets().ranking(service).domainNodes();
        return new EventStep.Reply(bit(domain.get().nofailback()) + " " + bit(domain.get().restricted()) + " "
                + bit(domain.get().ordered()) + " " + NodeLists.text(nodes));
    }

    private static String bit(boolean set) {
        return set ? "1" : "0";
    }
}
