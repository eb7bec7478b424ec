package org.quorate.conga.host;

import java.io.IOException;
import java.nio.file.Files;
import org.quorate.system.InitLayout;
import org.quorate.system.Paths;
import org.quorate.system.ProcessOwner;

/** The state of one of the suite's init scripts, or of the units that replace it. An unknown time is 0. */
public record InitScript(String name, boolean running, boolean atBoot, long sinceMs) {
    public static InitScript of(Paths paths, String name) throws IOException {
        if (name.equals("ricci")) {
            return new InitScript(name, true, startsAtBoot(paths, "ricci.service", name), 0);
        }
        var pidFile = paths.pidFile(name.equals("cman") ? "cmand" : name);
        boolean running = ProcessOwner.namedIn(pidFile).isPresent();
        return new InitScript(name, running, startsAtBoot(paths, "quorate.target", name),
                running ? pidFile.toFile().lastModified() : 0);
    }

    private static boolean startsAtBoot(Paths paths, String unit, String script) throws IOException {
        if (Files.exists(paths.at("etc/systemd/system/multi-user.target.wants/" + unit))) {
            return true;
        }
        for (var folder : InitLayout.runLevel(paths, 3).stream().filter(Files::isDirectory).toList()) {
            try (var links = Files.newDirectoryStream(folder, "S??" + script)) {
                if (links.iterator().hasNext()) {
                    return true;
                }
            }
        }
        return false;
    }
}
