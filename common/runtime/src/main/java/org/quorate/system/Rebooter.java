package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
    /** For kernels without SysRq, and containers. It does not sync, because a disk may hang. */
    private static final List<String> REBOOT = List.of("/sbin/reboot", "-fn");
    private static final List<String> POWER_OFF = List.of("/sbin/poweroff", "-fn");
    /** The scripts that stop a node make this file if the machine is being switched off. */
    private static final String POWERING_OFF = "run/cluster/powering-off";
    /** A power-off shuts the devices down first, which can hang on a dead disk. */
    private static final Duration POWER_OFF_LIMIT = Duration.ofSeconds(10);
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(5);

    /** One that reboots only if that is wanted, and only an installed system: never from below another root. */
    public static Rebooter of(Paths paths, boolean wanted) {
        return new Rebooter(wanted && paths.root().equals(Path.of("/"))
                && "root".equals(System.getProperty("user.name")));
    }

    /** For a node that starts again, because its power-off was cancelled. */
    public static void forgetPowerOff(Paths paths) throws IOException {
        Files.deleteIfExists(paths.at(POWERING_OFF));
    }

    /** Starts the machine anew, at once. A machine that is being switched off stays off. */
    public void reboot(String why) {
        if (mayReboot && Files.exists(Path.of("/", POWERING_OFF))) {
            end(why, List.of("s", "o"), POWER_OFF);
            try {
                Thread.sleep(POWER_OFF_LIMIT);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }
        end(why, List.of("s", "b"), REBOOT);
    }

    /** The same without a sync, for a node whose cached blocks must not reach a shared disk. */
    public void reset(String why) {
        end(why, List.of("b"), REBOOT);
    }

    private void end(String why, List<String> keys, List<String> command) {
        if (!mayReboot) {
            LOG.error("rebooting is disabled, so reboot this node manually: {}", why);
            return;
        }
        try {
            for (var key : keys) {
                Files.writeString(TRIGGER, key);
            }
        } catch (IOException refused) {
            LOG.warn("cannot write to {}; running {}", TRIGGER, String.join(" ", command));
            run(command);
        }
    }

    private static void run(List<String> command) {
        try {
            var status = ChildProcess.start(new ProcessBuilder(command).inheritIO()).await(COMMAND_LIMIT);
            LOG.error("cannot reboot: {}; reboot this node manually",
                    status.isPresent() ? "exit status " + status.getAsInt() : "the command hangs");
        } catch (IOException failed) {
            LOG.error("cannot reboot: {}; reboot this node manually", failed.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
