package org.quorate.tools.admin.check;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.health.Survey;
import org.quorate.health.read.StatusReader;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Names;
import org.quorate.whatif.PredictorProcess;
import org.quorate.whatif.Risks;
import org.quorate.wire.internal.Proof;
import org.quorate.wire.server.StatusSocket;
import org.quorate.wording.Wording;

/** The judgement of this node's view, as text and as JSON. */
public record HealthReport(ClusterStatus status, Health health, long nowMs) {
    static final int UNKNOWN = 3;

    /** Asks the daemons, each for at most {@code limit}. */
    public static HealthReport of(Paths paths, Duration limit, long nowMs) {
        var socket = StatusSocket.of(paths, "cmand");
        if (!Files.notExists(socket) && !Files.isWritable(socket)) {
            return unread("permission denied; run it as root", nowMs);
        }
        try (var risks = new Risks.Begun(new PredictorProcess(paths,
                        Collections.max(List.of(limit, PredictorProcess.PATIENT))).in(Wording.QUORATE));
                var reader = new StatusReader(paths, new StatusReader.Options("quorate", limit, Optional.empty()))) {
            // root may read cluster.conf, and the daemons tell other users no secrets.
            var read = reader.read(nowMs, text -> text);
            var status = risks.of(read).addedTo(read);
            return new HealthReport(status, Health.of(Survey.local(status)), nowMs);
        } catch (IOException failed) {
            return unread(failed.getMessage(), nowMs);
        }
    }

    /** The report without the prediction of each member's failure, which takes most of the time. */
    public static HealthReport ofPresent(Paths paths, Duration limit, long nowMs) {
        try (var reader = new StatusReader(paths, new StatusReader.Options("quorate", limit, Optional.empty()))) {
            var status = reader.read(nowMs, text -> text);
            return new HealthReport(status, Health.of(Survey.local(status)), nowMs);
        } catch (IOException failed) {
            return unread(failed.getMessage(), nowMs);
        }
    }

    /** This report after a test of the fence devices that these members have not made, each with its reason. */
    HealthReport without(Map<String, String> untested) {
        return new HealthReport(status, health.untested(untested), nowMs);
    }

    HealthReport unprobed(Optional<String> why) {
        return new HealthReport(status, health.unprobed(why), nowMs);
    }

    HealthReport notPassed(Optional<String> why) {
        return new HealthReport(status, health.notPassed(why), nowMs);
    }

    private static HealthReport unread(String why, long nowMs) {
        return new HealthReport(ClusterStatus.stopped(List.of()), Health.unread(why), nowMs);
    }

    int exitStatus() {
        return switch (health.worst()) {
            case NOTICE, BUSY -> 0;
            case WARNING -> 1;
            case CRITICAL -> 2;
            case UNKNOWN -> UNKNOWN;
        };
    }

    /** The first line stands alone, since monitoring often shows no other. */
    public String text(boolean withNotices) {
        var accepted = health.problems().stream().filter(HealthProblem::accepted).toList();
        var serious = health.problems().stream().filter(one -> one.weight() != Severity.NOTICE).toList();
        var lines = new ArrayList<String>();
        lines.add(List.of("OK", "WARNING", "CRITICAL", "UNKNOWN").get(exitStatus()) + ": " + (serious.isEmpty()
                ? summary(accepted.size())
                : serious.getFirst().title() + (serious.size() > 1 ? ", and " + (serious.size() - 1) + " more" : "")));
        for (var problem : withNotices ? health.problems() : Stream.concat(serious.stream(), accepted.stream())
                .toList()) {
            lines.add((problem.accepted() ? "accepted" : problem.severity()) + ": " + problem.title()
                    + origin(problem));
            if (!problem.cause().isEmpty()) {
                lines.add("    Cause: " + problem.cause());
            }
            lines.add("    " + (problem.accepted() ? "Until " + Instant.ofEpochMilli(problem.acceptedUntilMs()) + ": "
                    + problem.acceptedReason() : problem.remedy()));
        }
        fenceTests().filter(_ -> !serious.isEmpty()).ifPresent(lines::add);
        status.evidence().proofs().stream().filter(_ -> withNotices).map(this::inWords).sorted().forEach(lines::add);
        // To Nagios, a bar begins the performance data.
        return lines.stream().map(line -> line.replaceAll("[\\p{Cntrl}|]", " ")).collect(Collectors.joining("\n"));
    }

    private String inWords(Proof proof) {
        boolean runs = status.services().stream().anyMatch(one -> one.name().equals(proof.subject())
                && one.owner().equals(proof.node()) && one.isRecordedAs(ServiceState.STARTED));
        String when = proof.node() + (runs ? " now" : " " + age(proof.atMs()) + " ago");
        return "proven: " + switch (proof.kind()) {
            case Proof.SERVICE -> Names.shortName(proof.subject()) + (runs ? " runs on " : " ran on ") + when;
            case Proof.METHOD -> "method " + proof.subject() + " fenced " + when;
            default -> "the watchdog reset " + when;
        };
    }

    private String summary(int accepted) {
        long running = status.services().stream().filter(one -> status.is(one, ServiceState.STARTED)).count();
        return status.cluster() + " is well" + (accepted == 0 ? "" : ", but for accepted warnings: " + accepted)
                + "; nodes: " + status.nodes().size() + ", services running: " + running + " of "
                + status.services().size() + ", notices: " + (health.problems().size() - accepted)
                + headStart() + fenceTests().map(text -> "; " + text).orElse("");
    }

    /** These notices decide whether a pair survives a split, so they do not wait for the option that lists notices. */
    private String headStart() {
        if (health.problems().stream().anyMatch(one -> one.is(ProblemKind.HEAD_START_SHORT))) {
            return "; race_delay may be too short";
        }
        return health.problems().stream().anyMatch(one -> one.is(ProblemKind.HEAD_START_GUESSED))
                ? "; the head start in a fence race is a guess" : "";
    }

    /** All other tests are made for this report. */
    private Optional<String> fenceTests() {
        long tested = status.evidence().fenceTestedMs();
        var untestable = health.problems().stream().filter(one -> one.is(ProblemKind.FENCE_DEVICE_UNTESTABLE))
                .map(HealthProblem::device).collect(Collectors.joining(", "));
        if (!untestable.isEmpty()) {
            return Optional.of("fence devices that cannot be tested: " + untestable
                    + (tested > 0 ? "; the others tested " + age(tested) + " ago" : ""));
        }
        if (!status.quorum().quorate() || tested == Evidence.NO_DEVICES) {
            return Optional.empty();
        }
        return Optional.of(tested == 0 ? "fence devices not tested by all members yet"
                : "fence devices tested " + age(tested) + " ago");
    }

    private String age(long sinceMs) {
        long seconds = Math.max(0, nowMs - sinceMs) / 1000;
        return seconds < 120 ? seconds + " s" : seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
    }

    private String origin(HealthProblem problem) {
        String lasting = problem.sinceMs() > 0 ? "for " + age(problem.sinceMs()) + ", " : "";
        return problem.seenBy().isEmpty() ? "" : " (" + lasting + "seen by " + problem.seenBy() + ")";
    }

    /** Streamed, because binding would double the time that the command takes. */
    public String json() throws IOException {
        var text = new StringWriter();
        try (var out = new JsonFactory().createGenerator(text)) {
            out.writeStartObject();
            out.writeStringField("name", status.cluster());
            out.writeStringField("verdict", health.verdict());
            out.writeNumberField("atMs", nowMs);
            out.writeArrayFieldStart("problems");
            for (var problem : health.problems()) {
                write(out, problem);
            }
            out.writeEndArray();
            out.writeNumberField("fenceTestedMs", status.evidence().fenceTestedMs());
            out.writeArrayFieldStart("proofs");
            for (var proof : status.evidence().proofs()) {
                out.writeStartObject();
                out.writeStringField("kind", proof.kind());
                out.writeStringField("subject", proof.subject());
                out.writeStringField("node", proof.node());
                out.writeNumberField("atMs", proof.atMs());
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeArrayFieldStart("instances");
            for (var instance : status.instances()) {
                write(out, instance);
            }
            out.writeEndArray();
            out.writeEndObject();
        }
        return text.toString();
    }

    private static void write(JsonGenerator out, HealthProblem problem) throws IOException {
        out.writeStartObject();
        out.writeStringField("kind", problem.kind());
        out.writeStringField("severity", problem.severity());
        out.writeStringField("subject", problem.subject());
        out.writeFieldName("names");
        out.writeArray(problem.names().toArray(String[]::new), 0, problem.names().size());
        out.writeStringField("title", problem.title());
        out.writeStringField("cause", problem.cause());
        out.writeStringField("remedy", problem.remedy());
        out.writeNumberField("sinceMs", problem.sinceMs());
        out.writeStringField("seenBy", problem.seenBy());
        out.writeStringField("advice", problem.advice());
        out.writeFieldName("related");
        out.writeArray(problem.related().toArray(String[]::new), 0, problem.related().size());
        out.writeNumberField("acceptedUntilMs", problem.acceptedUntilMs());
        out.writeStringField("acceptedReason", problem.acceptedReason());
        out.writeFieldName("command");
        out.writeArray(problem.command().toArray(String[]::new), 0, problem.command().size());
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, ClusterStatus.Instance instance) throws IOException {
        out.writeStartObject();
        out.writeStringField("service", instance.service());
        out.writeStringField("node", instance.node());
        out.writeStringField("state", instance.state());
        out.writeStringField("score", instance.score());
        out.writeStringField("note", instance.note());
        out.writeStringField("role", instance.role());
        out.writeBooleanField("canTakeOver", instance.canTakeOver());
        out.writeNumberField("lagBytes", instance.lagBytes());
        out.writeEndObject();
    }
}
