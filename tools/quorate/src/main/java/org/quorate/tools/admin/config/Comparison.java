package org.quorate.tools.admin.config;

import java.io.IOException;
import java.util.List;
import org.quorate.config.xml.XmlText;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.ccs.ChangedSettings;
import org.quorate.tools.ccs.VersionCommands;
import org.quorate.tools.cli.JsonText;

/** Two versions or files, as {@code quorate config diff} compares them. */
record Comparison(Paths paths, Side from, Side to) {
    record Side(String title, Draft file) {}

    /** No name means the last change, a version the changes since then, and a file what applying it would change. */
    static Comparison of(ActiveConfig active, List<String> names) throws IOException {
        int version = active.config().version();
        var now = new Side("version " + version, active.draft());
        String first = names.isEmpty() ? Integer.toString(new StoredVersions(active.paths()).before(version))
                : names.getFirst();
        if (names.size() < 2 && !isVersion(first)) {
            return new Comparison(active.paths(), now, new Side(first,
                    Template.read(first).over(active.config(), System.currentTimeMillis()).numbered(version)));
        }
        return new Comparison(active.paths(), side(active, first),
                names.size() < 2 ? now : side(active, names.getLast()));
    }

    private static Side side(ActiveConfig active, String name) throws IOException {
        return isVersion(name)
                ? new Side("version " + name, new StoredVersions(active.paths()).file(Integer.parseInt(name)))
                : new Side(name, Template.read(name).draft());
    }

    private static boolean isVersion(String name) {
        return name.matches("[0-9]{1,10}") && Long.parseLong(name) <= Integer.MAX_VALUE;
    }

    /** A unified diff; empty if the texts are the same. */
    List<String> lines() {
        return VersionCommands.unified(from.title(), XmlText.readable(from.file().bytes()).lines().toList(),
                to.title(), XmlText.readable(to.file().bytes()).lines().toList());
    }

    String json() {
        return JsonText.of(JsonText.object("from", from.title(), "to", to.title(),
                "settings", ChangedSettings.lines(paths, from.file().bytes(), to.file().bytes()), "lines", lines()));
    }
}
