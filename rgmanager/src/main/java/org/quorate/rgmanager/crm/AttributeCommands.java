package org.quorate.rgmanager.crm;

import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;

/** {@code crm_attribute}, {@code crm_master} and {@code attrd_updater}: three ways to read and write an attribute. */
final class AttributeCommands {
    private static final String SHARED_LETTERS = "N:U:l:t:v:GDd:qQVi:";
    private static final String SHARED_LONGS = "node=N: uname=N: lifetime=l: type=t: update=v: attr-value=v: query=G "
            + "get-value=G delete=D delete-attr=D default=d: quiet=q verbose=V id=i: ";

    private AttributeCommands() {}

    /** The three tables of attributes, by Pacemaker's names. */
    private enum Scope {
        STATUS("status"), NODES("nodes"), CLUSTER("crm_config");

        private final String word;

        Scope(String word) {
            this.word = word;
        }

        static Scope of(String word) throws Refusal {
            return switch (word) {
                case "reboot", "status" -> STATUS;
                case "forever", "nodes" -> NODES;
                case "crm_config" -> CLUSTER;
                default -> throw Refusal.usage("'" + word + "' is neither reboot, forever nor crm_config");
            };
        }
    }

    static Answer crmAttribute(Call call, ClusterAccess cluster) throws Refusal {
        var line = call.options(SHARED_LETTERS + "n:s:p::", SHARED_LONGS
                + "name=n: attr-name=n: set-name=s: promotion=p snapshot=S:");
        if (line.has('S')) {
            return StatusCommands.snapshot(List.of(line.value('S').orElseThrow().split(" ")), cluster.snapshot());
        }
        if (line.has('p')) {
            return run(line, score(call, line.value('p')), Scope.STATUS, cluster);
        }
        return run(line, name(line), node(line).isPresent() ? Scope.NODES : Scope.CLUSTER, cluster);
    }

    static Answer crmMaster(Call call, ClusterAccess cluster) throws Refusal {
        var line = call.options(SHARED_LETTERS + "r:", SHARED_LONGS + "resource=r:");
        return run(line, score(call, line.value('r')), Scope.STATUS, cluster);
    }

    /** Values are never delayed, private or permanent, so the options for that are ignored. */
    static Answer attrdUpdater(Call call, ClusterAccess cluster) throws Refusal {
        var line = call.options("n:N:U:v:B:DQYd:pl:s:S:qV", "name=n: node=N: update=U: update-both=B: delete=D query=Q "
                + "update-delay=Y delay=d: private=p lifetime=l: set=s: section=S: quiet=q verbose=V");
        String name = name(line);
        var now = cluster.snapshot();
        String node = now.node(line.value('N').orElse(now.self())).name();
        var value = line.value('U').or(() -> line.value('v')).or(() -> line.value('B'));
        if (line.has('Q')) {
            return now.value(node, name, false)
                    .map(text -> Answer.printing("name=\"" + name + "\" host=\"" + node + "\" value=\"" + text + "\""))
                    .orElse(Answer.ABSENT);
        }
        if (line.has('D') || value.isPresent()) {
            return write(cluster, node, name, false, line.has('D') ? Optional.empty() : value);
        }
        if (line.has('Y')) {
            return Answer.DONE;
        }
        throw Refusal.usage("one of --update, --query and --delete is needed");
    }

    private static Answer run(CommandLine line, String name, Scope usual, ClusterAccess cluster) throws Refusal {
        var chosen = line.value('l').or(() -> line.value('t'));
        var scope = chosen.isPresent() ? Scope.of(chosen.get()) : usual;
        var now = cluster.snapshot();
        String node = scope == Scope.CLUSTER ? "" : now.node(node(line).orElse(now.self())).name();
        boolean forever = scope != Scope.STATUS;
        if (line.has('D') || line.has('v')) {
            return write(cluster, node, name, forever, line.has('D') ? Optional.empty() : line.value('v'));
        }
        String label = line.has('q') || line.has('Q') ? "" : "scope=" + scope.word + "  name=" + name + " value=";
        return now.value(node, name, forever).or(() -> line.value('d'))
                .map(value -> Answer.printing(label + value)).orElse(Answer.ABSENT);
    }

    private static Answer write(ClusterAccess cluster, String node, String name, boolean forever,
            Optional<String> value) throws Refusal {
        if (!cluster.write(node, name, forever, value)) {
            throw new Refusal(Answer.FAILED, "the cluster did not confirm the change of " + name
                    + "; see rgmanager's log");
        }
        return Answer.DONE;
    }

    private static Optional<String> node(CommandLine line) {
        return line.value('N').or(() -> line.value('U'));
    }

    private static String name(CommandLine line) throws Refusal {
        return line.value('n').filter(name -> !name.isEmpty()).orElseThrow(() -> Refusal.usage("--name is needed"));
    }

    private static String score(Call call, Optional<String> resource) throws Refusal {
        return "master-" + call.resourceOr(resource);
    }
}
