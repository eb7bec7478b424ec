package org.quorate.systemtest.vm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.systemtest.kit.GettingStarted;
import org.quorate.systemtest.kit.Page;

/** A reader of the documentation at two virtual machines, who leaves out node3 as Getting started says. */
record Guide(VirtualSite site) {
    static final int TOKEN_MILLIS = 40_000;
    /** Emulation needs long timeouts. Without the cipher, ipmitool waits 10 s for ipmi_sim's list of ciphers. */
    private static final String SETUP_OPTIONS = " -o cipher=3 --timeout 900 --token " + TOKEN_MILLIS;

    /** Runs the first command of Getting started, the installation, on the machines' disk. They are still off. */
    static Guide install(Path folder) throws IOException {
        var first = Page.of("getting-started.md").commands().getFirst();
        first.assertShownIn(VirtualSite.install(folder, first.line()));
        return new Guide(VirtualSite.open(folder));
    }

    /** Boots the nodes, and follows Getting started to its end. */
    void getStarted() throws IOException {
        site.everywhere(site::switchOn);
        follow(afterTheInstallation());
    }

    /** The same up to the running cluster, without the drill and the service. */
    void setUp() throws IOException {
        site.everywhere(site::switchOn);
        follow(afterTheInstallation().stream().takeWhile(one -> !one.line().startsWith("quorate drill")).toList());
    }

    /** A third emulated machine would only slow the nodes down. */
    private static List<Page.Command> afterTheInstallation() throws IOException {
        return GettingStarted.of(GettingStarted.Fencing.BOARDS, 2).commands().stream().skip(1)
                .filter(command -> !command.where().equals("client")).toList();
    }

    /** Runs commands of a page, each at its prompt. */
    void follow(List<Page.Command> commands) {
        for (var command : commands) {
            switch (command.where()) {
                case "node" -> site.everywhere(node -> follow(node, command));
                case "client" -> follow(VirtualSite.CLIENT, command);
                default -> follow(command.node(), command);
            }
        }
    }

    private void follow(int node, Page.Command command) {
        System.out.printf("%tT %s%n", System.currentTimeMillis(), command.toString().split("\n")[0]);
        if (!site.isOn(node)) {
            site.switchOn(node);
        }
        String line = command.line();
        if (line.startsWith("poweroff")) {
            // The machine dies under the command, so there is no exit status to check.
            site.at(node, line);
            site.await("it is off", () -> !site.isOn(node));
        } else if (line.equals("quorate status")) {
            site.await(command.toString(), () -> command.isShownIn(site.at(node, line).out()));
        } else {
            command.assertShownIn(site.sh(node, line.startsWith("quorate setup") ? line + SETUP_OPTIONS : line));
        }
    }
}
