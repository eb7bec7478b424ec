package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This machine, which can be started anew.
 *
 * @param mayReboot whether it is the real one, and nobody is looking for an error on it
 */
public record Rebooter(boolean mayReboot) {
    private static final Logger LOG = LoggerFactory.getLogger(Rebooter.class);
    /** The kernel reboots at once, without any service's say. */
    private static final Path TRIGGER = Path.of("/proc/sysrq-trigger");

    /** One that reboots only if that is wanted, and only an installed system: never from below another root. */
    public static Rebooter of(Paths paths, boolean wanted) {
        return new Rebooter(wanted && paths.root().equals(Path.of("/"))
                && "root".equals(System.getProperty("user.name")));
    }

    /** Starts the machine anew, at once. */
    public void reboot(String why) {
        if (!mayReboot) {
            LOG.error("rebooting is disabled, so reboot this node manually: {}", why);
            return;
        }
        for (var order : List.of("s", "b")) {
            try {
                Files.writeString(TRIGGER, order);
            } catch (IOException refused) {
                LOG.error("cannot reboot: {}: {}", TRIGGER, refused.getMessage());
            }
        }
    }
}
