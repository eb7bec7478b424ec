package org.quorate.health;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.config.AcceptedWarning;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.wording.Prose;

/**
 * One thing that is wrong. Kind and severity are text, so that luci can show those of a newer ricci.
 *
 * @param kind    a {@link ProblemKind#text}
 * @param subject the node or service that it is about; empty for the cluster
 * @param names   the names in title and remedy, for translations
 * @param cause   in the words of the daemon that knows; may be empty
 * @param sinceMs wall-clock time; 0 if it is not known
 * @param seenBy  the node that saw it; empty for the console
 * @param advice  the key of the remedy, for translations: the kind, or a {@link Remedy#text}
 * @param related further names in the remedy, which are numbered after the others
 * @param acceptedUntilMs the end of its acceptance, which has made a notice of a warning; else 0
 * @param acceptedReason  the administrator's reason for that
 * @param command the words after {@code quorate} that carry the remedy out; none if there is no such command, or if it
 *                would be unsafe before a person has checked a machine
 * @param failures the cause as values, if resources have failed; a reader then needs no {@code cause}
 */
public record HealthProblem(String kind, String severity, String subject, List<String> names, String title,
        String cause, String remedy, long sinceMs, String seenBy, String advice, List<String> related,
        long acceptedUntilMs, String acceptedReason, List<String> command, List<Failure> failures) {
    /** A problem that has the usual remedy of its kind, and is not accepted. */
    public HealthProblem(String kind, String severity, String subject, List<String> names, String title, String cause,
            String remedy, long sinceMs, String seenBy) {
        this(kind, severity, subject, names, title, cause, remedy, sinceMs, seenBy, kind, List.of(), 0, "", List.of(),
                List.of());
    }

    /** This problem with this cause. */
    public HealthProblem because(String why) {
        return observed(why, sinceMs, seenBy);
    }

    HealthProblem since(long ms) {
        return observed(cause, ms, seenBy);
    }

    /** This problem as that node has seen it. */
    public HealthProblem seenBy(String node) {
        return observed(cause, sinceMs, node);
    }

    private HealthProblem observed(String why, long ms, String node) {
        return new HealthProblem(kind, severity, subject, names, title, why, remedy, ms, node, advice, related,
                acceptedUntilMs, acceptedReason, command, failures);
    }

    /** This problem for a reader who may not see the output of agents, since that can quote a secret. */
    public HealthProblem withoutOutput() {
        boolean quotes = subject.contains(":") || is(ProblemKind.NODE_LOST, ProblemKind.NODE_CUT_OFF,
                ProblemKind.WRONG_PLUG, ProblemKind.NOT_UNFENCED, ProblemKind.FENCE_DEVICE_FAILS,
                ProblemKind.FENCE_DEVICE_UNTESTABLE, ProblemKind.FENCE_SETTINGS);
        return because(quotes ? "" : cause).explainedBy(failures.stream().map(Failure::withoutOutput).toList());
    }

    HealthProblem explainedBy(List<Failure> found) {
        return new HealthProblem(kind, severity, subject, names, title, cause, remedy, sinceMs, seenBy, advice, related,
                acceptedUntilMs, acceptedReason, command, found);
    }

    /** This problem with the remedy that fits the cluster's state. */
    public HealthProblem advised(Remedy better, String... more) {
        var all = Stream.concat(names.stream(), Stream.of(more)).toList();
        String text = better.filled(all);
        return new HealthProblem(kind, severity, subject, names, better.title(all).orElse(title), cause, text, sinceMs,
                seenBy, better.text(), List.of(more), acceptedUntilMs, acceptedReason, better.command(all), failures);
    }

    /** Whether it has this remedy in place of the usual one. */
    public boolean isAdvised(Remedy one) {
        return one.text().equals(advice);
    }

    /** The remedy with its commands marked. */
    public Prose markedRemedy() {
        var all = Stream.concat(names.stream(), related.stream()).toList();
        return Remedy.patternOf(this).map(pattern -> Prose.of(pattern, all)).orElseGet(() -> Prose.plain(remedy));
    }

    /** This problem, made a notice if it is one of these accepted warnings. */
    public HealthProblem unless(List<AcceptedWarning> accepted) {
        return accepted.stream().filter(one -> weight() == Severity.WARNING && one.covers(kind, names)).findFirst()
                .map(one -> new HealthProblem(kind, Severity.NOTICE.text(), subject, names, title, cause, remedy,
                        sinceMs, seenBy, advice, related, one.untilMs(), one.reason(), command, failures))
                .orElse(this);
    }

    /** Whether it is a warning that an administrator has accepted. */
    public boolean accepted() {
        return acceptedUntilMs > 0;
    }

    /** Equal for the same problem at another time or from another node. */
    List<Object> identity() {
        // Observers hear of the other frozen nodes at different times.
        return List.of(kind, subject, is(ProblemKind.FILES_FROZEN) ? names.subList(0, 1) : names);
    }

    /** For each of these problems, which have one kind and equally many names, the names that not all of them share. */
    public static List<List<String>> ownNames(List<HealthProblem> alike) {
        var first = alike.getFirst().names;
        var places = IntStream.range(0, first.size())
                .filter(at -> alike.stream().anyMatch(other -> !other.names.get(at).equals(first.get(at)))).boxed()
                .toList();
        return alike.stream().map(problem -> places.stream().map(problem.names::get).toList()).toList();
    }

    /** Whether it is of one of these kinds. */
    public boolean is(ProblemKind... kinds) {
        return Stream.of(kinds).anyMatch(one -> one.text().equals(kind));
    }

    /** The node on which a service has this problem. Only for the kinds that are about a service on one node. */
    public String node() {
        return namesOf(ProblemKind.OF_SERVICE_ON_NODE.toArray(ProblemKind[]::new)).get(1);
    }

    /** Whether it is about this node, or about a service there. */
    public boolean isAbout(String node) {
        return subject.equals(node)
                || is(ProblemKind.OF_SERVICE_ON_NODE.toArray(ProblemKind[]::new)) && node().equals(node);
    }

    /** The path of the resource of a {@link ProblemKind#RESOURCE_PAUSED}. */
    public String resource() {
        return namesOf(ProblemKind.RESOURCE_PAUSED).get(1);
    }

    /** The name of the resource of a {@link ProblemKind#RESOURCE_STOPPED}. */
    public String stoppedResource() {
        return namesOf(ProblemKind.RESOURCE_STOPPED).get(1);
    }

    /** The device of a {@link ProblemKind#FENCE_DEVICE_UNTESTABLE}. */
    public String device() {
        return namesOf(ProblemKind.FENCE_DEVICE_UNTESTABLE).getFirst();
    }

    /** The mount point or the lockspace of a {@link ProblemKind#FILES_FROZEN}. */
    String files() {
        return namesOf(ProblemKind.FILES_FROZEN).getFirst();
    }

    /** The nodes of a {@link ProblemKind#FILES_FROZEN}. */
    List<String> frozenNodes() {
        return List.of(namesOf(ProblemKind.FILES_FROZEN).get(1).split(FrozenFiles.BETWEEN));
    }

    /** Whether it says that this daemon of that node is missing or silent. */
    public boolean isOfDaemon(String daemon, String node) {
        return is(ProblemKind.DAEMON_MISSING, ProblemKind.DAEMON_HANGS) && names.equals(List.of(node, daemon));
    }

    /** Whether it says that a service is passing through this state. */
    public boolean isBusyIn(ServiceState state) {
        return is(ProblemKind.SERVICE_BUSY) && names.getLast().equals(state.text());
    }

    /** The settings that an {@link ProblemKind#INSTANCE_IMPAIRED} is about; may be empty. */
    public List<String> settings() {
        return namesOf(ProblemKind.INSTANCE_IMPAIRED).subList(2, names.size());
    }

    /** The meaning of a name depends on the kind, so another kind would give a wrong answer. */
    private List<String> namesOf(ProblemKind... kinds) {
        if (!is(kinds)) {
            throw new IllegalStateException("a problem of the kind " + kind + " has no such name");
        }
        return names;
    }

    /** Its severity. */
    public Severity weight() {
        return Severity.of(severity);
    }
}
