package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The commands of docs/getting-started.md for one way to fence, with those for what the page asks in words. */
public record GettingStarted(List<Page.Command> commands) {
    /** The alternatives of step 3. */
    public enum Fencing {
        HYPERVISOR("With the hypervisor"), WATCHDOGS("With watchdogs"), BOARDS("With IPMI boards");

        private final String heading;

        Fencing(String heading) {
            this.heading = heading;
        }
    }

    /** Reads the page for two or three nodes. */
    public static GettingStarted of(Fencing fencing, int nodes) throws IOException {
        var page = Page.of("getting-started.md");
        assertThat(page.section(fencing.heading)).isNotEmpty();
        return new GettingStarted(page.commands().stream()
                .filter(command -> isStep(command) || command.heading().equals(fencing.heading))
                .map(GettingStarted::expectingItsStatus)
                .map(command -> nodes == 2 ? command.forTwoNodes() : command)
                .flatMap(command -> Stream.concat(Stream.of(command), after(command.line())
                        .map(line -> new Page.Command(command.heading(), "node", line, List.of())))).toList());
    }

    /** A drill that leaves before its own node is fenced exits with 5. */
    private static Page.Command expectingItsStatus(Page.Command command) {
        return command.printed().stream().noneMatch(line -> line.contains("is about to be fenced")) ? command
                : new Page.Command(command.heading(), command.where(), command.line() + "; [ $? = 5 ]",
                        command.printed());
    }

    private static Stream<String> after(String line) {
        if (line.startsWith("cat /root/.ssh/fence.pub")) {
            return Stream.of(line + " >> " + Hypervisor.AUTHORIZED_KEYS);
        }
        // An installation would also start nginx, but the tests watch all along that it never runs on two machines.
        return line.matches("apt-get install .*nginx") ? Stream.of(openPort(80), "systemctl enable nginx")
                : Stream.empty();
    }

    /** A shell line that opens a TCP port in the machines' firewall, also after a reboot. */
    public static String openPort(int port) {
        return "rule='insert rule inet filter input tcp dport " + port + " accept'"
                + " && nft \"$rule\" && echo \"$rule\" >> /etc/nftables.conf";
    }

    private static boolean isStep(Page.Command command) {
        return Character.isDigit(command.heading().charAt(0));
    }

    /** The commands of the steps with these digits. */
    public List<Page.Command> steps(String digits) {
        return commands.stream()
                .filter(command -> digits.contains(isStep(command) ? command.heading().substring(0, 1) : "3")).toList();
    }
}
