package org.quorate.tools.ccs;

import java.io.IOException;
import java.io.PrintStream;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/**
 * The report of {@code --dry-run}: who would take the configuration, what would change when, and what would become of
 * the services. Nothing is changed.
 */
final class DryRun {
    private final Paths paths;
    private final PrintStream out;

    DryRun(Paths paths, PrintStream out) {
        this.paths = paths;
        this.out = out;
    }

    /**
     * Says it; the answer is the exit status.
     *
     * @throws RefusedException when the members cannot be asked
     */
    int run(CcsClient client, CcsReply.Document current, byte[] bytes) throws IOException, RefusedException {
        var result = client.dryRun(bytes);
        out.println("Version " + result.from() + " to " + result.to() + ":");
        result.verdicts().forEach(one -> {
            out.println("  " + one.node() + ": " + (one.refusal().isEmpty() ? "would accept it" : one.refusal()));
            one.lacks().forEach(what -> out.println("    it has no " + what));
        });
        out.println("Settings:");
        var changes = ChangedSettings.lines(paths, current.document(), bytes);
        if (changes.isEmpty()) {
            out.println("  no changes");
        }
        changes.forEach(change -> out.println("  " + change));
        var effect = UpdateEffect.of(paths, current.document(), bytes);
        effect.notices().forEach(out::println);
        effect.services().forEach(out::println);
        var dangers = effect.dangers();
        dangers.forEach(danger -> out.println("Refused without --force: " + danger.text()));
        out.println("Nothing was changed.");
        return dangers.isEmpty() && result.verdicts().stream().allMatch(one -> one.refusal().isEmpty()) ? 0 : 1;
    }
}
