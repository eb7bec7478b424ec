package org.quorate.tools.admin.agents;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.system.Paths;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate agents}. */
@Command(name = "agents", description = "List this node's resource and fence agents, or the parameters of one.")
public final class AgentsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "AGENT", description = "Such as ip, IPaddr2 or fence_ipmilan.")
    private Optional<String> name = Optional.empty();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** For picocli. */
    public AgentsCommand() {}

    @Override
    public Integer call() throws IOException {
        var agents = new Agents(Paths.ofSystem());
        var out = spec.commandLine().getOut();
        out.print(name.isPresent() ? parameters(agents, agents.find(name.get())) : list(agents.all()));
        out.flush();
        return 0;
    }

    private String list(List<Agents.Agent> all) {
        if (json) {
            return JsonText.of(JsonText.object("agents", all.stream()
                    .map(agent -> JsonText.object("name", agent.name(), "kind", kind(agent))).toList()));
        }
        return text(all.stream().map(agent -> List.of(kind(agent), agent.name())));
    }

    private String parameters(Agents agents, Agents.Agent agent) throws IOException {
        var fields = agents.fields(agent);
        if (json) {
            return JsonText.of(JsonText.object("name", agent.name(), "kind", kind(agent), "parameters", fields.stream()
                    .map(one -> JsonText.object("name", one.name(), "required", one.required(), "type", one.type(),
                            "default", one.preset(), "meaning", one.meaning())).toList()));
        }
        return "Parameters of " + agent.name() + ":\n" + text(fields.stream().map(one -> List.of("  " + one.name(),
                one.meaning() + " (" + (one.required() ? "required; " : "") + one.type()
                        + (one.preset().isEmpty() ? "" : "; default: " + one.preset()) + ")")));
    }

    private static String kind(Agents.Agent agent) {
        return agent.kind().name().toLowerCase(Locale.ROOT);
    }

    private static String text(Stream<List<String>> rows) {
        return Table.lines(rows.toList()).stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
