package org.quorate.tools.admin.change;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cli.ShortList;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.Preview;
import org.quorate.prediction.Supervision;
import org.quorate.prediction.SwitchoverLoss;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.prediction.PredictionReport;
import org.quorate.votes.PredictionVotes;

/**
 * The predicted effect of a change.
 *
 * @param notes    lines about cluster.conf, the nodes and quorum
 * @param services those that it touches
 * @param risks    the reasons, other than a stranded service, not to make the change
 * @param failures those of the notes that say why rgmanager would not carry it out; none if it would
 * @param others   what it concerns beside those services, such as one that should move and cannot
 */
public record Effect(List<String> notes, List<Service> services, List<Objection> risks, List<String> failures,
        Touched others) {
    /** No effect. */
    public static final Effect NONE = new Effect(List.of(), List.of(), List.of());
    private static final String NOTE = "Note: ";

    /**
     * The effect on one service.
     *
     * @param interrupted whether something of it that runs is stopped, if only for a moment
     * @param stranded    whether it runs now and not afterwards, although nobody has asked for that
     * @param stops       whether it runs now and not afterwards, as somebody has asked
     */
    public record Service(String name, boolean interrupted, boolean stranded, boolean stops, List<String> lines) {
        /** The effect on a service whose stop nobody has asked for. */
        public Service(String name, boolean interrupted, boolean stranded, List<String> lines) {
            this(name, interrupted, stranded, false, lines);
        }
    }

    public Effect {
        notes = List.copyOf(notes);
        services = List.copyOf(services);
        risks = List.copyOf(risks);
        failures = List.copyOf(failures);
    }

    /** The effect of a change that concerns no other services. If it {@code fails}, the notes say why. */
    public Effect(List<String> notes, List<Service> services, List<Objection> risks, boolean fails) {
        this(notes, services, risks, !fails ? List.of() : notes.isEmpty() ? List.of("it would fail") : notes,
                Touched.NOTHING);
    }

    /** The effect of a change that would be carried out. */
    public Effect(List<String> notes, List<Service> services, List<Objection> risks) {
        this(notes, services, risks, false);
    }

    /** The effect of an update or of orders. */
    public static Effect of(Preview preview, ClusterConfig config) {
        if (!preview.unknown().isEmpty()) {
            return new Names(config.root()).services().isEmpty() ? NONE : unknown(preview.unknown());
        }
        var pauses = preview.pauses().stream().collect(Collectors.groupingBy(Supervision::service));
        return new Effect(preview.notes().stream().map(note -> NOTE + note).toList(), preview.services()
                .stream().map(change -> new Service(change.service().text(), change.interrupts(),
                        Preview.strands(change), change.interrupts() && change.kind() == ServiceChange.Kind.REMOVED,
                        Stream.concat(pauses.getOrDefault(change.service(), List.of()).stream()
                                .map(Supervision::line), lines(change, config).stream()).toList()))
                .filter(service -> !service.lines().isEmpty()).toList(),
                Stream.concat(Key.ABANDONED.each(abandoning(preview)).stream(),
                        preview.hazards().stream().map(Objection::of)).toList(), preview.fails())
                .and(ofLosses(preview.losses(), config));
    }

    /** A slot or an unlogged table is an objection, unless cluster.conf accepts its loss. */
    static Effect ofLosses(List<SwitchoverLoss> losses, ClusterConfig config) {
        var accepted = AcceptedWarning.inForce(config.root(), System.currentTimeMillis());
        return new Effect(losses.stream().flatMap(loss -> loss.notes(accepted)).distinct().map(note -> NOTE + note)
                .toList(), List.of(), losses.stream().flatMap(loss -> Stream.concat(
                        loss.slotRisks(accepted).map(text -> new Objection(Key.SLOT_LOSS, text)),
                        loss.tableRisks(accepted).map(text -> new Objection(Key.UNLOGGED_TABLES, text))))
                .distinct().toList());
    }

    private static List<String> abandoning(Preview preview) {
        return Stream.concat(preview.services().stream().filter(one -> one.kind() == ServiceChange.Kind.ABANDONED)
                        .map(one -> one.service().text()), preview.postponed().stream()
                        .flatMap(one -> one.abandoned().stream().map(resource -> resource + " of " + one.service())))
                .distinct().map(what -> what + " would keep running, although cluster.conf no longer has it").toList();
    }

    private static List<String> lines(ServiceChange change, ClusterConfig config) {
        if (change.kind() == ServiceChange.Kind.UNTOUCHED) {
            return List.of();
        }
        IntFunction<String> names = id -> config.node(id).map(NodeConfig::name).orElse("node " + id);
        if (change.kind() != ServiceChange.Kind.RESTARTED) {
            return change.lines(names);
        }
        // That kind also stands for a move, and for the start of a stopped service.
        return List.of(change.service() + (change.owner() == 0 ? "" : " on " + names.apply(change.owner())
                + " is interrupted") + (change.why().isEmpty() ? "" : ": " + change.why()));
    }

    /** The effect of a loss of nodes. */
    public static Effect of(Prediction prediction) {
        var effect = new Effect(prediction.notes().stream().map(note -> NOTE + note).toList(),
                prediction.services().stream().filter(one -> one.goesDown() || one.is(Fate.MOVES)
                                || one.is(Fate.UNKNOWN) || one.is(Fate.STARTS) || one.runsUnattended())
                        .map(one -> new Service(one.service(), !one.is(Fate.STARTS) && !one.is(Fate.STAYS),
                                one.goesDown(), List.of(PredictionReport.line(one)))).toList(),
                Key.UNPREDICTED.each(prediction.undecided() ? List.of("the effect on some services is unknown")
                        : List.of()));
        return effect.and(of(prediction.votes()));
    }

    /** The effect on quorum, by the count after a change. */
    public static Effect of(PredictionVotes votes) {
        String quorum = "quorum " + (votes.quorate() ? "holds" : "is lost") + ", with " + votes.present()
                + (votes.present() == 1 ? " vote" : " votes") + " present and " + votes.needed() + " needed";
        return votes.quorate() ? NONE.noting("Afterwards " + quorum + ".") : NONE.risking(Key.QUORUM, quorum);
    }

    /** The effect of a change that could not be predicted. It might strand a service. */
    public static Effect unknown(String why) {
        return NONE.risking(Key.UNPREDICTED, "the effect on the services is unknown, because " + why)
                .touching(Touched.ALL);
    }

    /** This effect with one more note. */
    public Effect noting(String line) {
        return and(new Effect(List.of(line), List.of(), List.of()));
    }

    /** This effect with a first note that says what the change does, unless the change would be refused. */
    public Effect announcing(String line) {
        return fails() ? this : NONE.noting(line).and(this);
    }

    /** This effect with one more risk. */
    public Effect risking(Key key, String line) {
        return and(new Effect(List.of(), List.of(), List.of(new Objection(key, line))));
    }

    /** This effect, with further services for the command to wait for. */
    public Effect touching(Touched more) {
        return new Effect(notes, services, risks, failures, others.and(more));
    }

    /** All that the command has to wait for. */
    Touched touched() {
        return others.and(Touched.ofServices(services.stream().map(one -> ServiceName.parse(one.name())).toList()));
    }

    /** This effect, followed by that of the next change. */
    public Effect and(Effect other) {
        return new Effect(Stream.concat(notes.stream(), other.notes.stream()).toList(),
                Stream.concat(services.stream(), other.services.stream()).toList(),
                Stream.concat(risks.stream(), other.risks.stream()).toList(),
                Stream.concat(failures.stream(), other.failures.stream()).toList(), others.and(other.others));
    }

    /** This effect for a user who has asked that these services stop. */
    public Effect meaningToStop(Predicate<String> meant) {
        return new Effect(notes, services.stream().map(one -> new Service(one.name(), one.interrupted(),
                one.stranded() && !meant.test(one.name()), one.stops() || one.interrupted() && meant.test(one.name()),
                one.lines())).toList(), risks, failures, others);
    }

    /** The texts of {@link #allObjections}. */
    public List<String> objections() {
        return allObjections().stream().map(Objection::text).toList();
    }

    /** All reasons not to make the change. */
    List<Objection> allObjections() {
        var stranded = services.stream().filter(Service::stranded).map(Service::name).toList();
        return Stream.concat(Stream.of(ShortList.ofServices(stranded) + " would not run afterwards")
                .filter(_ -> !stranded.isEmpty()).map(text -> new Objection(Key.SERVICE_DOWN, text)),
                risks.stream()).toList();
    }

    /** Whether rgmanager would not carry it out. */
    public boolean fails() {
        return !failures.isEmpty();
    }

    /** Why it would fail, in one line. */
    String failure() {
        return failures.stream().map(note -> note.startsWith(NOTE) ? note.substring(NOTE.length()) : note)
                .collect(Collectors.joining("; "));
    }

    /** The lines that come before a refusal that gives the {@link #objections}. */
    List<String> linesBesideObjections() {
        return Stream.concat(notes.stream(), services.stream().flatMap(one -> one.lines().stream())).toList();
    }

    /** The lines that come before a refusal that gives the {@link #failure}. They must not read as an announcement. */
    List<String> linesBesideFailure() {
        return Stream.concat(notes.stream().filter(note -> !failures.contains(note)), services.stream()
                .flatMap(one -> one.lines().stream())
                .map(line -> line.startsWith(" ") ? line : "Only with --override failure: " + line)).toList();
    }

    /** The lines for people. */
    public List<String> lines() {
        return Stream.of(notes.stream(), services.stream().flatMap(one -> one.lines().stream()),
                        risks.stream().map(risk -> "Warning: " + risk.text()),
                        Stream.of("No running service is interrupted.")
                                .filter(_ -> risks.isEmpty() && !fails()
                                        && services.stream().noneMatch(Service::interrupted)))
                .flatMap(some -> some).toList();
    }
}
