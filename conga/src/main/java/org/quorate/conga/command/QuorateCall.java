package org.quorate.conga.command;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Permission;
import org.quorate.protocol.rgmanager.ServiceName;

/**
 * A call of {@code quorate} that has the form of a {@link Verb}.
 *
 * @param command the words after {@code quorate}
 * @param consent the options that answer single objections; not sent if empty, since a ricci of 0.6.0 would refuse them
 */
public record QuorateCall(List<String> command, boolean force, boolean undoOnFailure,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> consent) {
    public QuorateCall {
        command = List.copyOf(command);
        Verb.of(command);
        consent = List.copyOf(consent);
        ApiException.require(consent.stream().map(word -> word + "\n").collect(Collectors.joining()),
                "(--yes\n)?(--override\n[a-z][a-z,-]{0,999}\n)?", "consent takes the needsOptions of a preview");
    }

    /** A call that answers no single objection. */
    public QuorateCall(List<String> command, boolean force, boolean undoOnFailure) {
        this(command, force, undoOnFailure, List.of());
    }

    /** The call that applies the file on its standard input, unless another version is active by then. */
    public static QuorateCall apply(int base, String comment, boolean force, boolean undoOnFailure,
            List<String> consent) {
        ApiException.require(comment, "\\P{Cntrl}{0,300}", "the comment must be one short line");
        return new QuorateCall(List.of("config", "apply", "-", "--if-version", Integer.toString(base),
                "--comment=" + (comment.isBlank() ? "update" : comment)), force, undoOnFailure, consent);
    }

    /** Returns this call if the permission covers it. */
    public QuorateCall within(Permission permission) {
        if (verb().permission() != permission) {
            throw ApiException.invalid("this route takes only: " + Verb.usages(permission));
        }
        return this;
    }

    public Verb verb() {
        return Verb.of(command);
    }

    /** The service as {@code TYPE:NAME}. Like the node and the resource, it is empty if the call names none. */
    public String service() {
        String given = verb().argument(command, "SERVICE");
        return given.isEmpty() ? "" : ServiceName.parse(given).text();
    }

    public String node() {
        return verb().argument(command, "NODE");
    }

    /** All nodes that the call names. Only a start can name several. */
    public List<String> nodes() {
        return node().isEmpty() ? List.of() : verb() == Verb.START ? command.subList(1, command.size())
                : List.of(node());
    }

    public String resource() {
        return verb().argument(command, "RESOURCE");
    }

    /** The program and its arguments, with these further options. */
    public List<String> arguments(String... options) {
        var all = new ArrayList<>(List.of("quorate"));
        all.addAll(command);
        all.addAll(consent);
        if (force) {
            all.add("--force");
        }
        if (undoOnFailure) {
            all.add("--undo-on-failure");
        }
        all.addAll(List.of(options));
        return all;
    }

    /** The arguments of its prediction. The console's nodes need no ssh between them. */
    List<String> dryRun() {
        return verb() == Verb.START || command.contains("--all") ? arguments("--json", "--dry-run", "--suppose-reached")
                : arguments("--json", "--dry-run");
    }

    /** For the audit log. */
    public String line() {
        return String.join(" ", arguments());
    }
}
