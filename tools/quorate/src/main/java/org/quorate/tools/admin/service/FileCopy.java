package org.quorate.tools.admin.service;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.MemberReply.FileList;
import org.quorate.protocol.ccs.MemberReply.FileLists;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.ccs.ServiceFile;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.cli.Table;
import org.quorate.wire.Asks;
import org.quorate.wire.RefusedException;

/** {@code quorate service sync}: makes the files of a service on the other nodes equal to this node's. */
record FileCopy(Paths paths, String service) {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** One entry that a node is to get, and the word for that in the preview. */
    record Step(String node, String verb, ServiceFile file) {}

    PlannedChange plan(String self) throws IOException {
        return plan(self, ask(new MemberRequest.FilesQuery(service, List.of())).members());
    }

    PlannedChange plan(String self, List<FileList> listed) throws IOException {
        var own = listed.stream().filter(list -> list.node().equals(self)).findFirst().orElseThrow(() ->
                new IOException(self + " may not run " + service + "; use a node that has its files"));
        if (!own.problem().isEmpty() || own.files().isEmpty()) {
            throw new IOException(!own.problem().isEmpty() ? own.problem() : self + " has no files of " + service
                    + "; name them with 'quorate service set " + Names.shortName(service) + " RESOURCE --files PATH'");
        }
        var lists = listed.stream().map(list -> unlessLinkedElsewhere(own, list)).toList();
        var unknown = lists.stream().filter(list -> !list.problem().isEmpty())
                .map(list -> list.node() + " is left out, because " + list.problem()).toList();
        var steps = lists.stream().filter(list -> list.problem().isEmpty()).flatMap(list -> steps(own, list)).toList();
        if (steps.isEmpty() && unknown.isEmpty()) {
            return PlannedChange.none("All nodes have the files of " + service + " as " + self + " has them.");
        }
        var notes = new ArrayList<String>();
        steps.forEach(step -> notes.add(step.node() + ": " + step.verb() + " " + Table.printable(step.file().path())));
        unknown.forEach(line -> notes.add(line + "."));
        var effect = new Effect(notes, List.of(), List.of());
        return new PlannedChange(steps.stream().noneMatch(step -> step.file().kind() == ServiceFile.Kind.ABSENT)
                ? effect : effect.risking(Key.CONFIRMATION, "files that " + self + " lacks would be removed from"
                        + " other nodes"), true, false, progress -> copy(steps, unknown, progress));
    }

    /** A copy through a link such as {@code current} would overwrite another release. */
    private static FileList unlessLinkedElsewhere(FileList own, FileList other) {
        return other.links().stream().filter(link -> !own.links().contains(link)).findFirst()
                .map(link -> FileList.leftOut(other.node(), Table.printable(link) + " there, unlike here"))
                .orElse(other);
    }

    /** The removals come first, and a folder's content before the folder. */
    private static Stream<Step> steps(FileList own, FileList other) {
        var wanted = byPath(own);
        var present = byPath(other);
        return Stream.concat(other.files().reversed().stream().filter(file -> !wanted.containsKey(file.path()))
                        .map(file -> new Step(other.node(), "remove", ServiceFile.absent(file.path()))),
                own.files().stream().filter(file -> !file.equals(present.get(file.path())))
                        .map(file -> new Step(other.node(), verb(present.get(file.path()), file), file)));
    }

    private static String verb(ServiceFile old, ServiceFile file) {
        return old == null ? "create" : old.kind() == file.kind() && old.content().equals(file.content())
                ? "set the owner and mode of" : "replace";
    }

    private static Map<String, ServiceFile> byPath(FileList list) {
        return list.files().stream().collect(Collectors.toMap(ServiceFile::path, Function.identity()));
    }

    private void copy(List<Step> steps, List<String> unknown, PrintWriter progress) throws IOException {
        for (var step : steps) {
            try {
                ask(new CcsRequest.CopyFile(step.node(), service, step.file()));
            } catch (IOException failed) {
                throw new IOException("the copy to " + step.node() + " has stopped at " + step.file().path() + ": "
                        + failed.getMessage(), failed);
            }
        }
        if (!steps.isEmpty()) {
            progress.println("The files are copied. Each node keeps the replaced ones in"
                    + " /var/lib/cluster/replaced-files. 'quorate service reload " + Names.shortName(service)
                    + "' has the running service read them.");
        }
        if (!unknown.isEmpty()) {
            throw new IOException(unknown.getFirst() + "; repeat the command when that is over");
        }
    }

    private FileLists ask(Asks<FileLists> request) throws IOException {
        try {
            return new LocalDaemon<>(paths.socket("ccsd"), CcsProtocol.LOCAL, ActiveConfig.PROGRAM).ask(request, LIMIT)
                    .orElseThrow(() -> new IOException("ccsd is of an older release; restart it"));
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }
}
