package org.quorate.tools.admin.service;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.resource.HealthTarget;
import org.quorate.config.resource.NamedFiles;
import org.quorate.event.EventKinds;
import org.quorate.event.read.HistoryReader;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.system.Paths;
import org.quorate.tools.admin.agents.Agents;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.ConfigChange;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.FrozenMounts;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.Settings;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.service.ClustatFilter;
import org.quorate.tools.service.ClustatJson;
import org.quorate.tools.service.ClusterView;
import org.quorate.tools.service.ExplanationQuery;
import org.quorate.tools.service.Seconds;
import org.quorate.tools.service.WhyText;
import org.quorate.wording.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command lines of {@code quorate service}. */
@Command(name = "service", addMethodSubcommands = false,
        description = "Add, change, start, stop, move or explain a service.")
public final class ServiceCommand {
    private static final String SERVICE = "SERVICE";
    private static final String NODE = "NODE";
    private static final String RESOURCE = "RESOURCE";
    private static final String OPTIONAL = "0..1";

    @Spec
    private CommandSpec spec;

    private interface Edit {
        Draft of(ServiceDrafts drafts) throws IOException;
    }

    private interface DiskEdit {
        Draft of(ServiceDrafts drafts, StableNames names) throws IOException;
    }

    /** For picocli. */
    public ServiceCommand() {}

    @Command(name = "add", description = "Add a service, or add resources to one. They start in the order given.",
            footer = "%nExample:%nquorate service add web ip address=192.168.100.30 systemd unit=nginx.service")
    int add(@Mixin ChangeOptions options, @Parameters(index = "0", paramLabel = SERVICE) String service,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "AGENT|KEY=VALUE", description = "The settings"
                    + " before the first agent are the service's.") List<String> words,
            @Option(names = "--before", paramLabel = RESOURCE, description = "Start them right before this one.")
            Optional<String> before,
            @Option(names = "--after", paramLabel = RESOURCE, description = "Start them right after it, and not last.")
            Optional<String> after) throws IOException, InterruptedException {
        if (before.isPresent() && after.isPresent()) {
            throw new WrongInput("give either --before or --after");
        }
        var place = before.or(() -> after).map(resource -> new ServiceDrafts.Place(resource, before.isPresent()));
        var parsed = ResourceWords.parse(ServiceName.parse(service).name(), words, new Agents(Paths.ofSystem()));
        return editDisks(options, "add", service, (drafts, names) -> drafts.add(names.in(parsed), place));
    }

    @Command(name = "remove", description = "Stop a service, or one of its resources, and remove it.")
    int remove(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = RESOURCE) Optional<String> resource)
            throws IOException, InterruptedException {
        return edit(options, "remove", service, drafts -> drafts.remove(resource));
    }

    @Command(name = "set", description = "Change settings of a service, or of one of its resources.")
    int set(@Mixin ChangeOptions options, @Parameters(index = "0", paramLabel = SERVICE) String service,
            @Parameters(index = "1..*", arity = "0..*", paramLabel = "[RESOURCE] KEY=VALUE",
                    description = "An empty value removes a setting.") List<String> given,
            @Option(names = "--check", paramLabel = "TIME", description = "How often the resource is checked.")
            Optional<String> check,
            @Option(names = "--limit", paramLabel = "ACTION=TIME", description = "The timeout of one of its actions.")
            Optional<String> limit,
            @Option(names = "--health", paramLabel = "TARGET", description = "Its health check: an http://, https://"
                    + " or tcp:// address, or a program's path.") Optional<String> health,
            @Option(names = "--files", paramLabel = "PATHS", description = "Its files and folders that must be the"
                    + " same on all nodes.") Optional<String> files) throws IOException, InterruptedException {
        var words = given == null ? List.<String>of() : given;
        var resource = words.stream().findFirst().filter(word -> !Settings.isOne(word));
        var settings = Settings.parse(words.subList(resource.isPresent() ? 1 : 0, words.size()));
        boolean ofResource = Stream.of(check, limit, health, files).anyMatch(Optional::isPresent);
        if (!ofResource && settings.isEmpty()) {
            throw new WrongInput("give KEY=VALUE, or a resource and --check, --limit, --health or --files");
        } else if (ofResource && resource.isEmpty()) {
            throw new WrongInput("--check, --limit, --health and --files are for one resource; name it after the"
                    + " service. 'quorate status " + service + "' lists its resources");
        }
        health.ifPresent(target -> settings.put(HealthTarget.ATTRIBUTE, target.strip()));
        files.ifPresent(named -> settings.put(NamedFiles.ATTRIBUTE, named.strip()));
        var interval = time("--check", check);
        var timeout = limit.isPresent() ? Optional.of(ActionLimit.parse(limit.get())) : Optional.<ActionLimit>empty();
        return options.run(paths -> {
            var change = planned(paths, "set", service, (drafts, names) -> {
                var draft = check.isEmpty() ? drafts.file() : drafts.checkEvery(resource.orElseThrow(), interval);
                if (timeout.isPresent()) {
                    draft = new ServiceDrafts(draft, service).limit(resource.orElseThrow(), timeout.get());
                }
                var stable = resource.isEmpty() ? settings : names.in(drafts.typeOf(resource.get()), settings);
                return settings.isEmpty() ? draft : new ServiceDrafts(draft, service).set(resource, stable);
            });
            // Nothing restarts for a new health check, but the command waits for its first verdict.
            return !settings.containsKey(HealthTarget.ATTRIBUTE) ? change : change.with(change.effect().touching(
                    Touched.ofServices(List.of(Names.nameOf(Names.ofActive(paths).service(service))))));
        });
    }

    @Command(name = "prefer", description = "Let a service prefer these nodes, in this order. Without any, end that.")
    int prefer(@Mixin ChangeOptions options, @Parameters(index = "0", paramLabel = SERVICE) String service,
            @Parameters(index = "1..*", arity = "0..*", paramLabel = NODE) List<String> nodes)
            throws IOException, InterruptedException {
        return edit(options, "prefer", service, drafts -> drafts.prefer(nodes == null ? List.of() : nodes));
    }

    @Command(name = "start", description = "Start a service where its rules place it, or on the given node. Or start a"
            + " stopped resource.")
    int start(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = NODE, description = "Or a resource.") Optional<String> node,
            @Option(names = "--old-data", description = "Promote although an absent node may have newer data.")
            boolean oldData) throws IOException, InterruptedException {
        return options.run(paths -> {
            if (node.isPresent() && !oldData && new ServiceDrafts(ActiveConfig.read(paths).draft(), service)
                    .meansResource(node.get())) {
                return planned(paths, "start", service, (drafts, _) -> drafts.stopped(node.get(), false));
            }
            var orders = new ServiceOrders(paths, service);
            return oldData ? orders.startWithOldData(node) : orders.start(node);
        });
    }

    @Command(name = "stop", description = "Stop a service, or one of its resources, until you start it, also over a"
            + " power cut.")
    int stop(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = RESOURCE) Optional<String> resource,
            @Option(names = "--stopped", description = "Its stop keeps failing, and you have stopped it by hand.")
            boolean byHand) throws IOException, InterruptedException {
        if (resource.isPresent() && byHand) {
            throw new WrongInput("'--stopped' is for a whole service; leave out the resource");
        } else if (resource.isPresent()) {
            return edit(options, "stop", service, drafts -> drafts.stopped(resource.get(), true));
        }
        return options.run(paths -> {
            var removed = RemovedService.find(ActiveConfig.read(paths), service, options.settleWait());
            if (removed.isPresent()) {
                return byHand ? removed.get().confirmStopped() : removed.get().stop();
            }
            var orders = new ServiceOrders(paths, service);
            return byHand ? orders.confirmStopped() : orders.stop();
        });
    }

    @Command(name = "move", description = "Move a service, or switch its primary over. No rule stays behind.")
    int move(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = NODE) Optional<String> node)
            throws IOException, InterruptedException {
        return options.run(paths -> new ServiceOrders(paths, service).move(node));
    }

    @Command(name = "restart", description = "Restart a service, its instances in turn, or one of its resources.")
    int restart(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = RESOURCE) Optional<String> resource,
            @Option(names = "--on", paramLabel = NODE, description = "Only this node's instance, without a switchover.")
            Optional<String> node,
            @Option(names = "--in-place", description = "All instances in turn, without a switchover.")
            boolean inPlace) throws IOException, InterruptedException {
        if (resource.isPresent() && node.isPresent()) {
            throw new WrongInput("give either a resource or --on");
        } else if (inPlace && (resource.isPresent() || node.isPresent())) {
            throw new WrongInput("'--in-place' restarts all instances; leave out the resource and '--on'");
        } else if (inPlace) {
            return options.run(paths -> new ServiceOrders(paths, service).restartInPlace());
        }
        return options.run(paths -> node.isPresent() ? new ServiceOrders(paths, service).restartOn(node.get())
                : new ServiceOrders(paths, service).restart(resource));
    }

    @Command(name = "reload", description = "Have a service, or one of its resources, read its files again.")
    int reload(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = RESOURCE) Optional<String> resource)
            throws IOException, InterruptedException {
        return options.run(paths -> new ServiceOrders(paths, service).reload(resource));
    }

    @Command(name = "sync", description = "Copy the files of a service from this node to the others.")
    int sync(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service)
            throws IOException, InterruptedException {
        return options.run(paths -> {
            var active = ActiveConfig.read(paths);
            return new FileCopy(paths, Names.nameOf(active.names().service(service)).text())
                    .plan(active.quorateStatus().node());
        });
    }

    @Command(name = "ban", description = "Keep a service off a node, and move it away if it runs there.")
    int ban(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(paramLabel = NODE) String node,
            @Option(names = "--for", paramLabel = "TIME", description = "End the ban after this, such as 2h.")
            Optional<String> lasting) throws IOException, InterruptedException {
        var time = lasting("ban", lasting);
        return options.run(paths -> new ServiceOrders(paths, service).ban(node, time));
    }

    @Command(name = "clear", description = "Lift a service's bans, and forget its failures.")
    int clear(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = NODE) Optional<String> node,
            @Option(names = {"-k", "--keep-bans"}, description = "Only forget the failures.") boolean keepBans)
            throws IOException, InterruptedException {
        return options.run(paths -> new ServiceOrders(paths, service).clear(node, keepBans));
    }

    @Command(name = "overrule", description = "Ignore what a probe has found on a node. If it is right, the service"
            + " can then run twice.", footer = "To overrule it for good, set __no_probe_on=NODE on the resource.")
    int overrule(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(paramLabel = NODE, description = "The node on which it was found.") String node)
            throws IOException, InterruptedException {
        return options.run(paths -> new ServiceOrders(paths, service).overrule(node));
    }

    @Command(name = "accept-disk", description = "Let a service start on a disk or volume group that has replaced the"
            + " stored one.", footer = "First make sure that the configured name leads to the new disk on all nodes.")
    int acceptDisk(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = RESOURCE, description = "Without one, all disks of the service.")
            Optional<String> resource) throws IOException, InterruptedException {
        return options.run(paths -> new ServiceOrders(paths, service).acceptDisk(resource));
    }

    @Command(name = "pause", description = "Leave a service, or one of its resources, unchecked.")
    int pause(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = RESOURCE) Optional<String> resource,
            @Option(names = "--for", paramLabel = "TIME", description = "End the pause after this, such as 2h.")
            Optional<String> lasting,
            @Option(names = "--reason", paramLabel = "TEXT", description = "Why; any local user can read it.")
            Optional<String> reason) throws IOException, InterruptedException {
        var time = lasting("pause", lasting);
        String why = reason.orElse("").replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        if (why.length() > ServiceOrder.NotePause.LONGEST_REASON) {
            throw new WrongInput("'--reason' takes at most " + ServiceOrder.NotePause.LONGEST_REASON + " characters");
        }
        return options.run(paths -> new ServiceOrders(paths, service).pause(resource, time, why));
    }

    @Command(name = "resume", description = "End a service's pause, and apply the changes that have waited for it.")
    int resume(@Mixin ChangeOptions options, @Parameters(paramLabel = SERVICE) String service,
            @Parameters(arity = OPTIONAL, paramLabel = RESOURCE) Optional<String> resource)
            throws IOException, InterruptedException {
        return options.run(paths -> {
            var removed = RemovedService.find(ActiveConfig.read(paths), service, options.settleWait());
            return removed.isPresent() && resource.isEmpty() ? removed.get().stop()
                    : new ServiceOrders(paths, service).resume(resource);
        });
    }

    @Command(name = "unlock", description = "Let services start again after 'clusvcadm -l'.")
    int unlock(@Mixin ChangeOptions options) throws IOException, InterruptedException {
        return options.run(paths -> {
            var active = ActiveConfig.read(paths);
            var status = active.quorateStatus();
            return status.servicesKnown() && !status.locked() ? PlannedChange.none("Starts are not locked.")
                    : active.planned(List.of(new Plan.Step(Plan.Action.UNLOCK, "", "")));
        });
    }

    @Command(name = "why", description = "Explain why a service runs where it does, or does not run.")
    int why(@Parameters(paramLabel = SERVICE) String service,
            @Option(names = "--json", description = "Print JSON.") boolean json)
            throws IOException {
        var paths = Paths.ofSystem();
        var name = Names.nameOf(Names.ofActive(paths).service(service));
        var explanation = switch (ExplanationQuery.ask(paths, name, json ? Wording.RHCS : Wording.QUORATE)) {
            case ExplanationQuery.Why(var why) -> why;
            case ExplanationQuery.Unknown(var line) -> throw new IOException(line);
        };
        var view = ClusterView.of(paths);
        var failure = new HistoryReader(paths, "quorate").lastFailure(name.text(), HistoryReader.LIMIT);
        var out = spec.commandLine().getOut();
        out.print(json ? new ClustatJson(view, new ClustatFilter(Optional.empty(), Optional.of(name.text()), false),
                Optional.of(explanation)).documentWith(JsonText.object("lastFailure", failure.map(one ->
                        JsonText.object("atMs", one.atMillis(), "values", EventKinds.valuesOf(one.event())))
                        .orElse(null)))
                : new WhyText(view, explanation, ClockText.local())
                        .text(Wording.QUORATE, wordFor(explanation.record(), paths),
                                FrozenMounts.read(paths).lines(), failure));
        out.flush();
        return 0;
    }

    /** The record of a service that was given up is that of a stopped one; only the status tells them apart. */
    private static String wordFor(ServiceRecord record, Paths paths) {
        String word = Wording.QUORATE.text(ServicePhrases.state(record.state()));
        if (!record.is(ServiceState.DISABLED)) {
            return word;
        }
        var status = HealthReport.ofPresent(paths, HistoryReader.LIMIT, System.currentTimeMillis()).status();
        return status.services().stream().filter(one -> one.name().equals(record.name().text()))
                .filter(status::isGivenUp).findFirst().map(status::wordFor).orElse(word);
    }

    /** The names by which these commands know the resources of a service; none if there is no such service. */
    public static List<String> resourceNames(Names names, String service) {
        return names.findService(service).map(ServiceDrafts::resourceNames).orElse(List.of());
    }

    private static int edit(ChangeOptions options, String verb, String service, Edit edit)
            throws IOException, InterruptedException {
        return editDisks(options, verb, service, (drafts, _) -> edit.of(drafts));
    }

    private static int editDisks(ChangeOptions options, String verb, String service, DiskEdit edit)
            throws IOException, InterruptedException {
        return options.run(paths -> planned(paths, verb, service, edit));
    }

    private static PlannedChange planned(Paths paths, String verb, String service, DiskEdit edit) throws IOException {
        var active = ActiveConfig.read(paths);
        var names = StableNames.ofThisNode(active.names().root());
        var change = new ConfigChange(active, edit.of(new ServiceDrafts(active.draft(), service), names),
                "quorate service " + verb).plan();
        return change.with(names.effect().and(change.effect()));
    }

    private static Duration lasting(String order, Optional<String> text) throws WrongInput {
        var time = time("--for", text);
        if (text.isPresent() && (time.isZero() || time.toSeconds() > ServiceOrder.Ban.LONGEST_SECONDS)) {
            throw new WrongInput("'--for' must be at least 1 s and at most ten years; leave it out for a " + order
                    + " without an end");
        }
        return time;
    }

    private static Duration time(String option, Optional<String> text) throws WrongInput {
        try {
            return text.map(given -> Seconds.parse(option, given)).orElse(Duration.ZERO);
        } catch (IllegalArgumentException wrong) {
            throw new WrongInput(wrong.getMessage());
        }
    }
}
