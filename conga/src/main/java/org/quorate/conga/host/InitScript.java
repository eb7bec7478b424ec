package org.quorate.conga.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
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
        try (var links = Files.newDirectoryStream(paths.at("etc/rc3.d"), "S??" + script)) {
            return links.iterator().hasNext();
        } catch (NoSuchFileException absent) {
            return false;
        }
    }
}
