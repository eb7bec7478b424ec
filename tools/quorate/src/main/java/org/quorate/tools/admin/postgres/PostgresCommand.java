package org.quorate.tools.admin.postgres;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.Settings;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command lines of {@code quorate postgres}. */
@Command(name = "postgres", addMethodSubcommands = false,
        description = "Change the settings of a replicated database, or clone or promote a copy.")
public final class PostgresCommand {
    private static final String SERVICE = "SERVICE";
    private static final String NODE = "NODE";
    private static final String RULE = "RULE";

    @Spec
    private CommandSpec spec;

    /** For picocli. */
    public PostgresCommand() {}

    @Command(name = "show", description = "Print the settings and access rules that cluster.conf has for all nodes.")
    int show(@Parameters(paramLabel = SERVICE) String service,
            @Option(names = "--json", description = "Print JSON.") boolean json) throws IOException {
        var shared = Database.of(Paths.ofSystem(), service).shared();
        var out = spec.commandLine().getOut();
        if (json) {
            out.print(JsonText.of(JsonText.object("settings", shared.settings(), "rules", shared.rules())));
        } else {
            Stream.of(List.of("# postgresql.conf"), shared.settings(), List.of("# pg_hba.conf"), shared.rules())
                    .flatMap(List::stream).map(Table::printable).forEach(out::println);
        }
        out.flush();
        return 0;
    }

    @Command(name = "set", description = "Test settings and access rules on all nodes, and reload or restart for them.",
            footer = "%nExample: quorate postgres set db work_mem=64MB")
    int set(@Mixin ChangeOptions options, @Parameters(index = "0", paramLabel = SERVICE) String service,
            @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY=VALUE",
                    description = "An empty value removes a setting.") List<String> words,
            @Option(names = "--add-rule", paramLabel = RULE, description = "A line of pg_hba.conf, behind the others.")
            List<String> added,
            @Option(names = "--remove-rule", paramLabel = RULE, description = "Remove that line again.")
            List<String> removed,
            @Option(names = "--no-restart", description = "Leave a restart that is needed for later.")
            boolean noRestart,
            @Option(names = "--in-place", description = "Restart the primary where it is, without a switchover.")
            boolean inPlace) throws IOException, InterruptedException {
        if (noRestart && inPlace) {
            throw new WrongInput("give either --no-restart or --in-place");
        }
        if (words == null && added == null && removed == null) {
            throw new WrongInput("name the service, and then give KEY=VALUE, --add-rule or --remove-rule");
        }
        var edit = new SettingsEdit(Settings.parse(Objects.requireNonNullElse(words, List.of())),
                Objects.requireNonNullElse(added, List.of()), Objects.requireNonNullElse(removed, List.of()));
        return options.run(paths -> Database.of(paths, service)
                .change(edit, !noRestart, inPlace, options.settleWait()));
    }

    @Command(name = "clone", description = "Replace a node's copy by a new one of the primary.")
    int cloneOn(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(paramLabel = NODE) String node) throws IOException, InterruptedException {
        return options.run(paths -> new InstanceOrders(Database.of(paths, service), options).cloneOn(node));
    }

    @Command(name = "promote", description = "Make a copy the primary although it may lack commits.")
    int promote(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(paramLabel = NODE) String node) throws IOException, InterruptedException {
        return options.run(paths -> new InstanceOrders(Database.of(paths, service), options).promote(node));
    }

    @Command(name = "backed-up", description = "End the warning of a gap in the archive, after a backup that it"
            + " missed.")
    int backedUp(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service)
            throws IOException, InterruptedException {
        return options.run(paths -> new InstanceOrders(Database.of(paths, service), options).backedUp());
    }
}
