package org.quorate.rgmanager.rgtest;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.InstalledAgents;
import org.quorate.agents.OcfFolder;
import org.quorate.cli.GarbledArguments;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.rgmanager.agent.AgentFolder;
import org.quorate.rgmanager.agent.MetaDataCache;
import org.quorate.rgmanager.agent.OcfAgents;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.Diagnostic;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.tree.ResourceConfiguration;
import org.quorate.rgmanager.core.tree.ResourceConfiguration.Defaults;
import org.quorate.rgmanager.core.tree.TreeListing;
import org.quorate.rgmanager.prediction.ChangePreview;
import org.quorate.system.Paths;
import org.quorate.wording.Wording;

/** {@code rg_test}: shows and tries what rgmanager makes of a cluster.conf. rg_test(8). */
public final class RgTest {
    static final int SUCCESS = 0;
    static final int FAILURE = 255;
    private static final int USAGE = 1;
    private static final int UNREADABLE = 1;
    private static final String HELP = """
            usage: rg_test [agent_path] <args..>

              rules                                        show the agents' metadata
              test <config>                                show resources, tree, failover domains, event triggers
              test <config> start|stop|status <type> <name>
                                                           run the real agents, without cluster locks
              test <config> migrate <type> <name> <target> run a real migration
              noop <config> start|stop|status <type> <name>
                                                           show the agent calls without running them
              delta <config1> <config2>                    show what a change of configuration would do
              effect <config1> <config2>                   summarise which services would restart and why,
                                                           assuming that all are running

            agent_path   where the resource agents are; default /usr/share/cluster

            Exit status: 0 success, 1 usage error or unreadable configuration, 255 an operation failed;
            after a failed status check 1 (failure), 2 (can be repaired in place), 4 (partial), or-ed.
            """;

    private final PrintStream out;
    private final PrintStream err;
    private Path agents;

    RgTest(Path agents, PrintStream out, PrintStream err) {
        this.agents = agents;
        this.out = out;
        this.err = err;
    }

    /** Runs it. */
    public static void main(String[] args) throws InterruptedException {
        // Agents write to the same stream: nothing of ours may wait in a buffer.
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        System.exit(new RgTest(InstalledAgents.of(Paths.ofSystem()).folder(), out, System.err).run(List.of(args)));
    }

    int run(List<String> words) throws InterruptedException {
        if (GarbledArguments.refuse("rg_test", words, err)) {
            return 1;
        }
        List<String> rest = words;
        while (!rest.isEmpty() && !isMode(rest.getFirst()) && Files.isDirectory(Path.of(rest.getFirst()))) {
            agents = Path.of(rest.getFirst());
            err.println("Using " + agents + " as resource agent path");
            rest = rest.subList(1, rest.size());
        }
        if (rest.isEmpty() || !isMode(rest.getFirst())) {
            out.print(HELP);
            return rest.equals(List.of("--help")) ? SUCCESS : USAGE;
        }
        List<String> arguments = rest.subList(1, rest.size());
        return switch (rest.getFirst()) {
            case "rules" -> rules();
            case "delta" -> delta(arguments);
            case "effect" -> effect(arguments);
            case "noop" -> configuration(arguments, AgentCalls.inWords(out), false);
            default -> configuration(arguments, AgentCalls.really(agents, err), true);
        };
    }

    private static boolean isMode(String word) {
        return List.of("rules", "test", "noop", "delta", "effect").contains(word);
    }

    private int rules() throws InterruptedException {
        err.println("Running in rules mode.");
        Optional<ResourceRules.Reader> reader = readAgents();
        reader.ifPresent(r -> out.print(TreeListing.rules(r.rules())));
        return reader.isPresent() ? SUCCESS : UNREADABLE;
    }

    private int configuration(List<String> words, AgentCalls calls, boolean really) throws InterruptedException {
        err.println("Running in test mode.");
        if (words.isEmpty()) {
            out.print(HELP);
            return USAGE;
        }
        Optional<ResourceRules.Reader> reader = readAgents();
        if (reader.isEmpty()) {
            return UNREADABLE;
        }
        Optional<Element> cluster = readCluster(words.getFirst());
        if (cluster.isEmpty()) {
            return UNREADABLE;
        }
        ResourceRules rules = withOcf(reader.get(), cluster.get());
        ResourceConfiguration configuration = read(cluster.get(), rules);
        if (words.size() == 1) {
            out.print(Listings.of(ClusterConfig.despiteErrors(cluster.get()), configuration, err));
            return SUCCESS;
        }
        if (AbsentAgents.of(cluster.get(), rules, words).refuses(out, err)) {
            return FAILURE;
        }
        if (really && words.size() == 4 && words.get(1).equals("start")) {
            var services = configuration.resources().refer(words.get(2), words.get(3)).stream()
                    .flatMap(resource -> configuration.tree().rootsUsing(resource).stream())
                    .map(root -> root.resource().fullName()).toList();
            var objection = RunningElsewhere.objection(Paths.ofSystem(), services);
            if (objection.isPresent()) {
                err.println("rg_test: " + objection.get());
                return FAILURE;
            }
        }
        Optional<Integer> status = new TestMode(configuration, calls, out, err).run(words.subList(1, words.size()));
        if (status.isEmpty()) {
            out.print(HELP);
        }
        return status.orElse(USAGE);
    }

    private int delta(List<String> words) throws InterruptedException {
        if (words.size() != 2) {
            out.println("Operation requires two arguments");
            out.print(HELP);
            return FAILURE;
        }
        err.println("Running in resource tree delta test mode.");
        return compare(words, (old, now, rules) -> new DeltaMode(read(old, rules), read(now, rules), out).run());
    }

    private int effect(List<String> words) throws InterruptedException {
        if (words.size() != 2) {
            out.println("Operation requires two arguments");
            out.print(HELP);
            return FAILURE;
        }
        return compare(words, (old, now, rules) -> {
            ServiceConfiguration next = ServiceConfiguration.read(ClusterConfig.despiteErrors(now), rules);
            next.problems().forEach(err::println);
            ChangePreview.ifAllRan(ServiceConfiguration.read(ClusterConfig.despiteErrors(old), rules), next)
                    .forEach(change -> change.lines(_ -> "").stream().map(Wording.RHCS::text).forEach(out::println));
        });
    }

    private interface Comparison {
        void print(Element old, Element now, ResourceRules rules) throws InterruptedException;
    }

    private int compare(List<String> words, Comparison comparison) throws InterruptedException {
        Optional<ResourceRules.Reader> reader = readAgents();
        Optional<Element> old = readCluster(words.getFirst());
        Optional<Element> now = old.isEmpty() ? old : readCluster(words.getLast());
        if (reader.isEmpty() || now.isEmpty()) {
            return UNREADABLE;
        }
        comparison.print(old.get(), now.get(), withOcf(reader.get(), old.get(), now.get()));
        return SUCCESS;
    }

    private ResourceRules withOcf(ResourceRules.Reader reader, Element... clusters) {
        int said = reader.messages().size();
        new OcfAgents(OcfFolder.of(Paths.ofSystem()), MetaDataCache.none(), err::println).read(reader, clusters);
        say(reader.messages().subList(said, reader.messages().size()));
        return reader.rules();
    }

    private Optional<ResourceRules.Reader> readAgents() throws InterruptedException {
        try {
            ResourceRules.Reader reader = new AgentFolder(agents, MetaDataCache.none(), err::println).read();
            say(reader.messages());
            err.println("Loaded " + reader.rules().all().size() + " resource rules");
            return Optional.of(reader);
        } catch (IOException failure) {
            err.println(AgentFolder.unreadable(agents, failure));
            return Optional.empty();
        }
    }

    private Optional<Element> readCluster(String file) {
        ClusterFile read = ClusterFile.read(Path.of(file));
        if (read.root().isEmpty()) {
            out.println("Error parsing " + file);
            read.problems().forEach(problem -> err.println(problem.line(file)));
        }
        return read.root();
    }

    private ResourceConfiguration read(Element cluster, ResourceRules rules) {
        ResourceConfiguration configuration = ResourceConfiguration.read(cluster, rules, Defaults.FOR_ALL);
        say(configuration.messages());
        return configuration;
    }

    private void say(List<Diagnostic> messages) {
        say(messages, out, err);
    }

    /** Prints what there is to say about agents and resources, each line where the original has it. */
    static void say(List<Diagnostic> messages, PrintStream out, PrintStream err) {
        for (Diagnostic message : messages) {
            switch (message.stream()) {
                case OUTPUT -> out.println(message.text());
                case ERROR -> err.println(message.text());
            }
        }
    }
}
