package org.quorate.ccsd.nodeagent.status;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.agents.files.FileCopies;
import org.quorate.agents.files.FileLister;
import org.quorate.agents.files.FileRoots;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.nodeagent.Peers;
import org.quorate.ccsd.nodeagent.TimedRound;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.protocol.ccs.CcsPeerRequest;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.MemberReply.FileList;
import org.quorate.protocol.ccs.MemberReply.FileLists;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.ccs.ServiceFile;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the files of a service on all members, and copies them from this node to another. Each node goes by its own
 * cluster.conf for what belongs to a service. The content passes only between the ccsds. Any thread may ask.
 */
public final class FileSync {
    private static final Logger LOG = LoggerFactory.getLogger(FileSync.class);
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final FileLists DONE = new FileLists(List.of());

    private final Paths paths;
    private final String self;
    private final Supplier<Document> active;
    private final Peers peers;

    FileSync(Paths paths, String self, Supplier<Document> active, Peers peers) {
        this.paths = paths;
        this.self = self;
        this.active = active;
        this.peers = peers;
    }

    /** The lists of all nodes that may run the service. */
    public FileLists all(List<String> members, MemberRequest.FilesQuery query) {
        var config = active.get().config();
        var roots = new FileRoots(config.root(), paths);
        var nodes = config.nodeNames().stream().sorted().filter(node -> service(query.service())
                .filter(service -> roots.concern(service, node)).isPresent()).toList();
        var own = new TimedRound(LIMIT).ofEach(List.of(self), _ -> own(query)).getOrDefault(self, Optional.empty());
        var offer = new MemberRequest.FilesQuery(query.service(), FileCopies.samples(own.stream()
                .flatMap(lists -> lists.members().getFirst().files().stream()).toList()));
        var answers = new HashMap<>(new TimedRound(LIMIT).ofEach(nodes.stream()
                .filter(node -> members.contains(node) && !node.equals(self)).toList(),
                node -> peers.ask(node, offer, LIMIT)));
        answers.put(self, own);
        return new FileLists(nodes.stream().flatMap(node -> answers.getOrDefault(node, Optional.empty())
                .map(FileLists::members).orElse(List.of(FileList.leftOut(node, members.contains(node)
                        ? "its ccsd does not answer, or is of an older release" : "it is not in the cluster")))
                .stream()).toList());
    }

    /** This node's list. */
    public FileLists own(MemberRequest.FilesQuery query) {
        try {
            var copies = copiesOf(query.service());
            copies.requirePlaceFor(query.offered());
            var files = new ArrayList<ServiceFile>();
            for (var root : copies.allowed()) {
                files.addAll(new FileLister().list(copies.roots(), root));
            }
            return new FileLists(List.of(new FileList(self, "", files, copies.links())));
        } catch (IOException unreadable) {
            return new FileLists(List.of(FileList.leftOut(self, why(unreadable))));
        }
    }

    /** Sends one entry of this node to another. */
    public FileLists copy(CcsRequest.CopyFile order) throws RefusedException {
        try {
            return peers.ask(order.node(), new CcsPeerRequest.PutFile(order.service(), order.file(),
                    copiesOf(order.service()).read(order.file())), LIMIT);
        } catch (IOException failed) {
            throw new RefusedException(new Refused("EIO", why(failed)));
        }
    }

    /** Takes one entry from another node. */
    public FileLists put(String from, CcsPeerRequest.PutFile order) throws RefusedException {
        try {
            copiesOf(order.service()).write(order.file(), order.content());
            LOG.info("{} of {} is now as on {}", order.file().path(), order.service(), from);
            if (order.file().path().startsWith("/etc/systemd/") && Files.isDirectory(paths.at("/run/systemd/system"))) {
                ChildProcess.start(new ProcessBuilder("systemctl", "daemon-reload")).await(LIMIT.dividedBy(2));
            }
        } catch (IOException failed) {
            throw new RefusedException(new Refused("EIO", why(failed)));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return DONE;
    }

    private static String why(IOException failure) {
        return failure instanceof FileSystemException ? ConfigStore.why(failure) : failure.getMessage();
    }

    private Optional<ServiceSettings> service(String name) {
        return Optional.ofNullable(ServiceSettings.allOf(active.get().config().root()).get(name));
    }

    private FileCopies copiesOf(String name) throws IOException {
        var roots = new FileRoots(active.get().config().root(), paths);
        var service = service(name).orElseThrow(() -> new IOException("cluster.conf of " + self + " has no " + name));
        return new FileCopies(roots, roots.of(service).stream()
                .filter(root -> root.reason() != FileRoots.Reason.PACKAGED).toList(),
                paths.stateFolder().resolve("replaced-files"));
    }
}
