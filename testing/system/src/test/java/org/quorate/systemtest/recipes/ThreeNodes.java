package org.quorate.systemtest.recipes;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Violations;

/** A cluster of three nodes on which one recipe after another is typed. */
record ThreeNodes(RecipeSite site) {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    Machines machines() {
        return site.machines();
    }

    Blade node(int number) {
        return machines().machine(number);
    }

    /** Runs a line of shell on a node; it must succeed. */
    String sh(int node, String line) {
        return machines().sh(node(node), line).strip();
    }

    /** Runs a line of shell on the client, which is no node. */
    Output client(String line) {
        return machines().site().client().run(LIMIT, "env", "-i", "sh", "-c", line);
    }

    /** Types these sections of a recipe. */
    void follow(String recipe, String... sections) {
        try {
            var page = Page.of("recipes/" + recipe);
            List.of(sections).forEach(section -> site.reader().follow(page.section(section)));
        } catch (IOException unreadable) {
            throw new IllegalStateException("cannot read " + recipe, unreadable);
        }
    }

    /** Types commands with one word in place of another. */
    void follow(List<Page.Command> commands, String shown, String typed) {
        site.reader().follow(commands.stream().map(command -> new Page.Command(command.heading(), command.where(),
                command.line().replace(shown, typed), command.printed())).toList());
    }

    /** The nodes that have an address, by their kernels. */
    List<Integer> holders(String address) {
        var holders = machines().all().stream().filter(node -> node.isOn()
                && node.run("ip", "-o", "address").out().contains(" " + address + "/")).map(Blade::number).toList();
        Violations.assertNone(holders.size() > 1 ? List.of("nodes " + holders + " have " + address) : List.of());
        return holders;
    }

    /** Waits until a node has the address, and returns its number. */
    int awaitHolder(String address) {
        machines().await("a node has " + address, () -> !holders(address).isEmpty());
        return holders(address).getFirst();
    }

    /** Switches all nodes on, and waits until each takes part again. */
    void rejoin() {
        machines().all().forEach(Blade::powerOn);
        machines().await("all nodes have joined", () -> node(1).run("clustat", "-x").out().lines()
                .filter(line -> line.contains(" rgmanager=\"1\"")).count() == 3);
    }

    /** Leaves three members without a service. */
    void clear() {
        rejoin();
        sh(1, """
                for name in $(sed -n 's/.*<service name="\\([^"]*\\)".*/\\1/p' /etc/cluster/cluster.conf); do
                    quorate service remove $name --yes || exit
                done""");
    }
}
