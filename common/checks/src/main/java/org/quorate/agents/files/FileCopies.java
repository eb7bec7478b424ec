package org.quorate.agents.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.agents.files.FileRoots.Root;
import org.quorate.protocol.ccs.ServiceFile;
import org.quorate.protocol.ccs.ServiceFile.Kind;
import org.quorate.system.AtomicFile;

/**
 * Reads and replaces the files of one service on this node, and no others.
 *
 * @param allowed the roots that may be copied
 * @param kept    the folder in which the last version of each replaced or removed file stays, under its path
 */
public record FileCopies(FileRoots roots, List<Root> allowed, Path kept) {
    private static final int OWNER_ONLY = 0600;

    /** The bytes of a file, if they are still those that were listed; none for anything else. */
    public byte[] read(ServiceFile file) throws IOException {
        if (file.kind() != Kind.FILE) {
            return new byte[0];
        }
        byte[] bytes = FileLister.read(placeOf(file));
        if (!FileLister.digest(bytes).equals(file.content())) {
            throw new IOException(file.path() + " has changed since the preview; repeat the command");
        }
        return bytes;
    }

    /** Those of a listing that stand for all in {@link #requirePlaceFor}: its roots, and one for each owner. */
    public static List<ServiceFile> samples(List<ServiceFile> listed) {
        var paths = listed.stream().map(file -> Path.of(file.path())).collect(Collectors.toSet());
        var owners = new HashSet<List<String>>();
        return listed.stream().filter(file -> owners.add(List.of(file.owner(), file.group()))
                || !paths.contains(Path.of(file.path()).getParent())).toList();
    }

    /** Fails if a missing folder, user or group would stop a copy of these entries halfway. */
    public void requirePlaceFor(List<ServiceFile> offered) throws IOException {
        for (var file : offered) {
            namedRootOf(Path.of(file.path()));
            if (file.kind() != Kind.LINK) {
                Owner.of(file);
            }
        }
    }

    /** Each root that leads elsewhere by a symbolic link, as words for a message. */
    public List<String> links() throws IOException {
        var links = new ArrayList<String>();
        for (var root : allowed) {
            var named = roots.placeOf(root.path());
            if (Files.exists(named) && !named.toRealPath().equals(named)) {
                links.add(root.path() + " leads to " + named.toRealPath());
            }
        }
        return links;
    }

    /** Makes this node's entry equal to another node's. A folder can be removed only after its content. */
    public void write(ServiceFile file, byte[] bytes) throws IOException {
        var place = placeOf(file);
        boolean isFile = Files.isRegularFile(place, NOFOLLOW_LINKS);
        if (isFile) {
            keep(file, place);
        }
        if (file.kind() == Kind.FOLDER ? !Files.isDirectory(place, NOFOLLOW_LINKS)
                : file.kind() != Kind.FILE || !isFile) {
            Files.deleteIfExists(place);
        }
        switch (file.kind()) {
            case FILE -> AtomicFile.write(place, fresh -> {
                Owner.of(file).take(fresh);
                return bytes;
            }, file.mode());
            case FOLDER -> {
                Owner.of(file).take(Files.createDirectories(place));
                Files.setAttribute(place, "unix:mode", file.mode(), NOFOLLOW_LINKS);
            }
            case LINK -> Files.createSymbolicLink(place, Path.of(file.content()));
            case ABSENT -> { /* it is removed */ }
        }
    }

    /** Whoever owns a named folder could plant a link in it that leads to any file of the node. */
    private Path placeOf(ServiceFile file) throws IOException {
        var path = Path.of(file.path());
        var root = namedRootOf(path);
        var named = roots.placeOf(root);
        var real = Files.exists(named) ? named.toRealPath()
                : named.getParent().toRealPath().resolve(named.getFileName());
        var place = real.resolve(root.relativize(path));
        if (!place.getParent().toRealPath().equals(place.getParent())) {
            throw new IOException("a symbolic link stands in the way to " + path);
        }
        return place;
    }

    private Path namedRootOf(Path path) throws IOException {
        var root = allowed.stream().map(Root::path)
                .filter(one -> path.startsWith(one) && path.equals(path.normalize())).findFirst()
                .orElseThrow(() -> new IOException(path + " is no file of this service in cluster.conf"));
        if (!Files.isDirectory(roots.placeOf(root).getParent())) {
            // Its mode may be all that protects a key.
            throw new IOException("the folder " + root.getParent() + " is missing; create it with the right mode");
        }
        return root;
    }

    private void keep(ServiceFile file, Path place) throws IOException {
        Files.createDirectories(kept, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(
                "rwx------")));
        var copy = kept.resolve(file.path().substring(1));
        Files.createDirectories(copy.getParent());
        AtomicFile.write(copy, FileLister.read(place), OWNER_ONLY);
    }

    private record Owner(UserPrincipal user, GroupPrincipal group) {
        /** By their names, since the numbers of a package's users differ between nodes. */
        static Owner of(ServiceFile file) throws IOException {
            var accounts = FileSystems.getDefault().getUserPrincipalLookupService();
            try {
                return new Owner(accounts.lookupPrincipalByName(file.owner()),
                        accounts.lookupPrincipalByGroupName(file.group()));
            } catch (UserPrincipalNotFoundException unknown) {
                throw new IOException(file.path() + " belongs to " + file.owner() + ":" + file.group()
                        + "; add that user and group on the node", unknown);
            }
        }

        void take(Path place) throws IOException {
            var view = Files.getFileAttributeView(place, PosixFileAttributeView.class, NOFOLLOW_LINKS);
            view.setOwner(user);
            view.setGroup(group);
        }
    }
}
