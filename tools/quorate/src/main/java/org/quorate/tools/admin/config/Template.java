package org.quorate.tools.admin.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cli.ShortList;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.edit.NewElement;
import org.quorate.config.edit.Outline;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.resource.StoppedResource;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Setting;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ConfigChange;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.cli.Errno;

/** A user's file as the next cluster.conf. */
record Template(String name, byte[] bytes) {
    private static final String STANDARD_INPUT = "standard input";

    /** Reads a file, or standard input for {@code -}. */
    static Template read(String name) throws IOException {
        if (name.equals("-")) {
            return new Template(STANDARD_INPUT, System.in.readNBytes(ClusterFile.LARGEST + 1));
        }
        try {
            return new Template(name, ClusterFile.bytes(Path.of(name)));
        } catch (IOException unreadable) {
            throw new WrongInput("cannot read " + name + ": "
                    + Errno.inWords(unreadable.getCause() instanceof IOException cause ? cause : unreadable));
        }
    }

    /** The file without its {@link CopyMark}. */
    Draft draft() throws WrongInput {
        var file = ClusterFile.parse(bytes);
        if (file.root().isEmpty()) {
            throw new WrongInput(file.problems().getFirst().line(name));
        }
        return new Draft(CopyMark.remove(bytes));
    }

    /**
     * The update to this file. The comment is for the history.
     *
     * @param current whether the user has named the active version, and so knows it
     */
    PlannedChange plan(ActiveConfig active, Optional<String> comment, boolean current) throws IOException {
        requireRealValues(active.config());
        var next = over(active.config(), System.currentTimeMillis());
        var copied = copiedVersion(active.draft().bytes(), active.config().version());
        var identity = copied.flatMap(this::identity);
        var change = new ConfigChange(active, next, comment.orElse("quorate config apply") + identity.orElse(""),
                Optional.of(name)).plan();
        if (!change.changes()) {
            return change;
        } else if (copied.isEmpty()) {
            return removalByOldCopy(active.config()).filter(_ -> !current)
                    .map(why -> change.with(change.effect().risking(Key.LATER_CHANGES, why))).orElse(change);
        }
        String self = active.status().node();
        var stored = new StoredVersions(active.paths());
        return new LaterChanges(stored.history(), version -> stored.file(version).names().root())
                .undoneBy(next.names().root(), copied.get(),
                        one -> one.node().equals(self) && identity.filter(one.how()::endsWith).isPresent(),
                        active.config())
                .map(why -> change.with(change.effect().risking(Key.LATER_CHANGES, name + " " + why))).orElse(change);
    }

    /** A file without a {@link CopyMark} does not show its age: administrators raise its version by habit. */
    Optional<String> removalByOldCopy(ClusterConfig active) throws WrongInput {
        var removed = new Names(active.root()).servicesMissingFrom(draft().names());
        return removed.isEmpty() ? Optional.empty()
                : Optional.of(name + " may be an old copy, and would remove " + ShortList.ofServices(removed)
                        + "; edit a new copy from 'quorate config show'");
    }

    /** The words by which the history remembers this copy. One pipe cannot be told from another. */
    private Optional<String> identity(long copied) {
        return Optional.of(name).filter(file -> !file.equals(STANDARD_INPUT) && !file.matches("/(dev|proc)/.*"))
                .map(file -> " (" + Path.of(file).toAbsolutePath().normalize() + ", from version " + copied + ")");
    }

    /** ccs_tool stores a copy with its mark, which says nothing about the files that descend from the stored one. */
    Optional<Long> copiedVersion(byte[] active, int activeVersion) throws WrongInput {
        var mark = CopyMark.in(bytes);
        return mark.equals(CopyMark.in(active))
                && ClusterConfig.despiteErrors(draft().names().root()).version() >= activeVersion
                ? Optional.empty() : mark;
    }

    /** The validator knows a whole outline. This also finds a pasted part of one. */
    void requireRealValues(ClusterConfig active) throws WrongInput {
        var root = draft().names().root();
        var real = Stream.concat(attributes(active.root()), attributes(root).filter(one -> one.name().equals("name")))
                .map(Element.Attribute::value).collect(Collectors.toSet());
        var hidden = attributes(root).filter(one -> Outline.isPlaceholder(one.value()) && !real.contains(one.value()))
                .findFirst();
        if (hidden.isPresent()) {
            throw new WrongInput(name + ":" + hidden.get().at().line() + ": " + hidden.get().value() + " is a"
                    + " placeholder from the outline that ordinary users see; " + Outline.REMEDY);
        }
    }

    private static Stream<Element.Attribute> attributes(Element element) {
        return Stream.concat(element.attributes().stream(), element.children().stream().flatMap(Template::attributes));
    }

    /**
     * The file with the drained nodes, stopped resources and accepted warnings of the active one, unless it has a word
     * on them. A template knows nothing of those, and applying it must not disturb a repair.
     */
    Draft over(ClusterConfig active, long nowMs) throws WrongInput {
        return draft().edited((edit, names) -> {
            names.nodeElements().filter(node -> node.attribute(NodeConfig.MAINTENANCE).isEmpty())
                    .forEach(node -> active.node(node.attribute("name", "")).filter(NodeConfig::maintenance)
                            .ifPresent(one -> edit.set(node, NodeConfig.MAINTENANCE, one.drain().text())));
            var stopped = StoppedResource.allOf(active.root());
            ServiceSettings.allOf(edit.root()).values().forEach(service -> ServiceSettings.subtree(service.use())
                    .skip(1).filter(use -> use.attribute(StoppedResource.ATTRIBUTE).isEmpty()
                            && stopped.contains(StoppedResource.of(service, use)))
                    .forEach(use -> edit.set(use, StoppedResource.ATTRIBUTE, "1")));
            if (edit.root().child(AcceptedWarning.ELEMENT).isEmpty()) {
                active.root().children(AcceptedWarning.ELEMENT).filter(element -> AcceptedWarning.of(element)
                        .filter(warning -> warning.untilMs() > nowMs).isPresent()).forEach(element ->
                                edit.append(edit.root(), new NewElement(element.name(), element.attributes().stream()
                                        .map(one -> new Setting(one.name(), one.value())).toList(), List.of())));
            }
        });
    }
}
