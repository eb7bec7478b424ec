package org.quorate.systemtest.vm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.systemtest.kit.Page;

/** A reader of docs/getting-started.md at three virtual machines. */
record Guide(VirtualSite site, Page page) {
    /** Without the cipher, ipmitool asks ipmi_sim for its ciphers and waits 10 s for the answer. */
    private static final String SETUP_OPTIONS = " -o cipher=3 --timeout 900";

    /** Runs the first command, the installation, on the machines' disk. They are still off. */
    static Guide install(Path folder) throws IOException {
        var page = Page.of("getting-started.md");
        var first = page.commands().getFirst();
        first.assertShownIn(VirtualSite.install(first.line()));
        return new Guide(VirtualSite.open(folder), page);
    }

    /** Boots the machines, and follows the page through this section. */
    void followThrough(String heading) {
        site.everywhere(site::switchOn);
        List<Page.Command> all = page.commands();
        for (var command : all.subList(1, all.lastIndexOf(page.section(heading).getLast()) + 1)) {
            if (command.where().equals("node")) {
                site.everywhere(node -> follow(node, command));
            } else {
                follow(Integer.parseInt(command.where().substring("node".length())), command);
            }
        }
    }

    /** Opens a further port on all machines, in the way of the page. */
    void openFirewall(int tcpPort) {
        site.everywhere(node -> site.sh(node, "nft insert rule inet filter input tcp dport " + tcpPort + " accept && "
                + page.section("2. Open the firewall").getLast().line()));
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
