package org.quorate.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Site;

/**
 * {@code demo [--keep] [--console]} plays the {@link Story}, and exits with 0 only if all of it happened.
 * {@code up [--console]} only starts the cluster.
 */
public final class Demo {
    private Demo() {}

    /** Runs it. */
    public static void main(String[] words) throws IOException {
        List<String> wishes = List.of(words);
        boolean keep = wishes.contains("--keep") || wishes.contains("up");
        Site.Plan plan = Site.Plan.shop(
                Path.of(System.getProperty("quorate.source", Site.Plan.INSTALLED.toString())));
        int status = 1;
        try (Site site = Site.build(plan)) {
            // Somebody who presses Ctrl-C wants it gone too.
            Thread closing = new Thread(site::close);
            Runtime.getRuntime().addShutdownHook(closing);
            site.blades().forEach(Blade::powerOn);
            status = wishes.contains("up") || new Story(site, new Narrator(System.out)).play() ? 0 : 1;
            if (status == 0 && wishes.contains("--console")) {
                status = 1;
                new DemoConsole(site, plan.tree()).start(System.out);
                if (!keep) {
                    System.out.println("Ctrl-C ends the demo.");
                    site.client().start("sleep", "infinity").onExit().join();
                    System.exit(0);
                }
                status = 0;
            }
            Runtime.getRuntime().removeShutdownHook(closing);
            if (keep) {
                site.leave();
                System.out.println("The demo is running: ./quorate shell node1 enters it, ./quorate down stops it.");
                System.exit(status);
            }
        } catch (IllegalStateException | IOException refused) {
            System.err.println("quorate: " + refused.getMessage());
        }
        System.exit(status);
    }
}
