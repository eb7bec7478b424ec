package org.quorate.tools.ccs.edit;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.system.AtomicFile;
import org.quorate.tools.cli.Errno;

/** One cluster.conf that a command reads, or changes and writes back with the next version. */
final class ConfFile {
    private static final int MODE = 0640;

    private final String name;
    private final byte[] original;
    private final ClusterEdit edit;

    private ConfFile(String name, byte[] original, ClusterEdit edit) {
        this.name = name;
        this.original = original;
        this.edit = edit;
    }

    /** Reads a file. */
    static ConfFile read(String name) throws Refusal {
        byte[] bytes;
        try {
            bytes = ClusterFile.bytes(Path.of(name));
        } catch (InvalidPathException invalid) {
            throw Refusal.of("cannot read " + name + ": " + invalid.getReason());
        } catch (IOException unreadable) {
            throw unreadable.getCause() instanceof IOException why && Errno.isDenied(why)
                    ? Refusal.of("cannot read " + name + ": " + Errno.EACCES.words()) : unparsable(name);
        }
        return new ConfFile(name, bytes, ClusterEdit.of(bytes).orElseThrow(() -> unparsable(name)));
    }

    private static Refusal unparsable(String name) {
        String cause = ClusterFile.read(Path.of(name)).problems().stream().findFirst()
                .map(problem -> problem.line(name)).orElse("");
        return Refusal.of("Error: unable to parse requested configuration file\n" + cause);
    }

    String name() {
        return name;
    }

    Element root() {
        return edit.root();
    }

    ClusterEdit edit() {
        return edit;
    }

    String version() throws Refusal {
        return root().attribute("config_version")
                .orElseThrow(() -> Refusal.of("Can't find \"config_version\" in config file\n"));
    }

    /** The head of some listings. */
    void printHead(PrintStream out) throws Refusal {
        out.println("\nCluster name: " + root().attribute("name", "") + ", config_version: " + version() + "\n");
    }

    /** A section, as {@code clusternodes} or {@code rm/resources}. */
    Element section(String path) throws Refusal {
        Element at = root();
        for (String step : path.split("/")) {
            at = at.child(step).orElseThrow(() -> Refusal.of("Can't find \"" + step + "\" in " + name + "\n"));
        }
        return at;
    }

    /** The same for listings and removals, where what is not there is empty. */
    List<Element> below(String path, String child) {
        Optional<Element> at = Optional.of(root());
        for (String step : path.split("/")) {
            at = at.flatMap(e -> e.child(step));
        }
        return at.stream().flatMap(e -> e.children(child)).toList();
    }

    /** An element by one of its attributes. */
    Optional<Element> find(String path, String child, String attribute, String value) {
        return below(path, child).stream().filter(e -> e.attribute(attribute, "").equals(value)).findFirst();
    }

    void append(Element parent, NewElement child) throws Refusal {
        edit.append(parent, child);
    }

    /** Appends to a section such as {@code rm/resources}, and adds what is missing of that. */
    void append(String path, NewElement child) {
        Element parent = root();
        var missing = new ArrayDeque<>(List.of(path.split("/")));
        while (!missing.isEmpty() && parent.child(missing.peek()).isPresent()) {
            parent = parent.child(missing.poll()).orElseThrow();
        }
        NewElement added = child;
        for (String section : missing.reversed()) {
            added = NewElement.of(section).with(added);
        }
        edit.append(parent, added);
    }

    /** What was read. */
    byte[] original() {
        return original.clone();
    }

    /** What is to be written, still without its new version. */
    byte[] changed() throws Refusal {
        try {
            return edit.bytes();
        } catch (IllegalArgumentException unwritable) {
            throw Refusal.of(unwritable.getMessage());
        }
    }

    boolean isChanged() throws Refusal {
        return !Arrays.equals(original, changed());
    }

    /** The changed file with the next version. */
    byte[] next() throws Refusal {
        String version = version();
        if (!version.matches("[0-9]{1,9}")) {
            throw Refusal.of("config_version " + version + " is not a valid integer.");
        }
        edit.set(root(), "config_version", Integer.toString(Integer.parseInt(version) + 1));
        return changed();
    }

    /** Writes that, the old file beside it as {@code .old}. */
    void save(String output, PrintStream out) throws Refusal {
        byte[] bytes = next();
        if (output.equals("-")) {
            out.writeBytes(bytes);
            out.flush();
            return;
        }
        write(output, bytes);
    }

    /** Takes a change back that was refused. */
    static void restore(String output, byte[] content) throws Refusal {
        try {
            AtomicFile.write(Path.of(output), content, MODE);
        } catch (IOException failed) {
            throw Refusal.of("Error writing " + output + "; its previous content is in " + output + ".old");
        }
    }

    /** Writes a file as a whole. */
    static void write(String output, byte[] bytes) throws Refusal {
        Path file = Path.of(output);
        try {
            // A system that has none yet has no folder for it either.
            Files.createDirectories(file.toAbsolutePath().getParent());
        } catch (IOException failed) {
            throw Refusal.of("Error writing new config file " + output + ": " + Errno.inWords(failed));
        }
        if (Files.exists(file)) {
            try {
                AtomicFile.write(Path.of(output + ".old"), Files.readAllBytes(file), MODE);
            } catch (IOException failed) {
                throw Refusal.of("Can't move old config file out of the way\n");
            }
        }
        try {
            AtomicFile.write(file, bytes, MODE);
        } catch (IOException failed) {
            throw Refusal.of("Error writing new config file " + output + ": " + Errno.inWords(failed));
        }
    }
}
