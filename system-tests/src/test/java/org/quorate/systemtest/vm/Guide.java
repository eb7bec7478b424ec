package org.quorate.systemtest.vm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.systemtest.kit.Page;

/** A reader of docs/getting-started.md at two virtual machines, who leaves out node3 as the page says. */
record Guide(VirtualSite site, Page page) {
    static final int TOKEN_MILLIS = 40_000;
    /** Emulation needs long timeouts. Without the cipher, ipmitool waits 10 s for ipmi_sim's list of ciphers. */
    private static final String SETUP_OPTIONS = " -o cipher=3 --timeout 900 --token " + TOKEN_MILLIS;

    /** Runs the first command, the installation, on the machines' disk. They are still off. */
    static Guide install(Path folder) throws IOException {
        var page = Page.of("getting-started.md");
        var first = page.commands().getFirst();
        first.assertShownIn(VirtualSite.install(first.line()));
        return new Guide(VirtualSite.open(folder), page);
    }

    /** Boots the machines, and follows the page to its end. */
    void follow() {
        site.everywhere(site::switchOn);
        follow(page.commands().stream().skip(1).map(Page.Command::forTwoNodes).toList());
    }

    /** Runs commands of this or another page. */
    void follow(List<Page.Command> commands) {
        for (var command : commands) {
            if (command.where().equals("node")) {
                site.everywhere(node -> follow(node, command));
            } else {
                follow(command.node(), command);
            }
        }
    }

    private void follow(int node, Page.Command command) {
        System.out.printf("%tT %s%n", System.currentTimeMillis(), command);
        if (!site.isOn(node)) {
            site.switchOn(node);
        }
        switch (command.line().split(" ")[0]) {
            // The machine dies under the command, so there is no exit status to check.
            case "poweroff" -> site.at(node, command.line());
            case "clustat" -> site.await(command.toString(), () -> command.isShownIn(site.at(node, "clustat").out()));
            case "quorate" -> command.assertShownIn(site.sh(node, command.line() + SETUP_OPTIONS));
            default -> command.assertShownIn(site.sh(node, command.line()));
        }
    }
}
