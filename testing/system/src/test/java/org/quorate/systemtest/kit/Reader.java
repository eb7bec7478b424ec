package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.demo.site.Blade;

/**
 * A reader who types the commands of a {@link Page} at their prompts, and compares the output. The prompts are
 * {@code node1} and so on, {@code node} for all nodes, {@code arbiter} for the last machine, and {@code client}.
 * {@code am} may stand for {@code node}.
 *
 * @param nodes how many of the machines are cluster nodes
 */
public record Reader(Machines machines, int nodes) {
    private static final Duration LIMIT = Duration.ofSeconds(120);

    /** Runs the commands in order; each must succeed, and print what the page shows. */
    public void follow(List<Page.Command> commands) {
        assertThat(commands).isNotEmpty();
        for (Page.Command command : commands) {
            System.out.printf("%tT %s%n", System.currentTimeMillis(), command.toString().split("\n")[0]);
            switch (command.where()) {
                case "node", "am" -> machines.everywhere(machine -> {
                    if (machine.number() <= nodes) {
                        run(machine, command);
                    }
                });
                case "arbiter" -> run(machines.all().getLast(), command);
                case "client" -> check(command, line -> machines.site().client()
                        .run(LIMIT, "env", "-i", "sh", "-c", machines.platform().adapted(line)).text());
                default -> run(machines.machine(command.node()), command);
            }
        }
    }

    /** Runs a command on this machine, whatever its prompt says. */
    public void run(Blade machine, Page.Command command) {
        if (!machine.isOn()) {
            // The page tells the reader to switch on the node that was turned off.
            machine.powerOn();
        }
        if (command.line().startsWith("poweroff")) {
            // The machine dies under the command, so there is no exit status to check.
            machine.run("sh", "-c", command.line());
            machines.await("it is off", () -> !machine.isOn());
        } else {
            check(command, line -> machines.type(machine, line));
        }
    }

    /** A reader repeats a status or curl until the cluster has caught up. All others must work the first time. */
    private void check(Page.Command command, UnaryOperator<String> shell) {
        var shown = new Page.Command(command.heading(), command.where(), command.line(),
                command.printed().stream().map(machines.platform()::adapted).toList());
        String line = "exec 2>&1; " + command.line();
        if (command.line().matches("(?s)(clustat|curl|quorate status)\\b.*")) {
            shown.assertShownIn(Polling.await(command.toString(), LIMIT, Duration.ofMillis(500))
                    .pollDelay(Duration.ZERO).ignoreException(IllegalStateException.class)
                    .until(() -> shell.apply(line), shown::isShownIn));
        } else {
            shown.assertShownIn(shell.apply(line));
        }
    }
}
