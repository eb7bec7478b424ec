package org.quorate.conga.node;

import java.io.IOException;
import java.util.List;
import org.quorate.conga.http.ApiException;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Exclusion;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/**
 * The effect of {@code cman_tool expected} on a node without quorum, as its cmand states it.
 *
 * @param epoch       the membership for which it holds
 * @param votes       the votes to expect
 * @param switchedOff the nodes that are fenced
 * @param stayOff     whether they stay off afterwards
 * @param risk        what they do if they start without a link: {@code run-twice}, {@code take-over} or {@code none}
 */
public record QuorumOverride(long epoch, int votes, List<String> switchedOff, boolean stayOff, String risk) {
    private static final String NO_RISK = "none";

    /** An order to override the lack of quorum in one epoch. */
    public record Order(long epoch, String by) {}

    /** The effect now. Refused if there is nothing to override. */
    public static QuorumOverride preview(Paths paths) throws IOException {
        try (var cman = CmanClient.connect(paths, "ricci")) {
            return of(cman.status(), paths);
        } catch (RefusedException refused) {
            throw ApiException.conflict(refused.refused().line());
        }
    }

    /** Asks cmand at once. A task could start late, and switch off other nodes than those that were confirmed. */
    public static void run(Paths paths, Order order) throws IOException {
        try (var cman = CmanClient.connect(paths, "ricci")) {
            var override = of(cman.status(), paths);
            if (override.epoch() != order.epoch()) {
                throw outdated();
            }
            cman.ask(new CmanRequest.SetExpectedVotes(override.votes()));
        } catch (RefusedException refused) {
            throw ApiException.conflict(refused.refused().line());
        }
    }

    /** The refusal of an order for another membership. */
    public static ApiException outdated() {
        return new ApiException(409, "outdated", "the membership has changed; check the absent nodes again");
    }

    private static QuorumOverride of(CmanReply.Status status, Paths paths) throws IOException, RefusedException {
        var epoch = status.present();
        if (epoch.quorate() || epoch.members().isEmpty()) {
            throw outdated();
        }
        // Asked after the status: should this be of a later epoch, an order for the status's epoch is refused.
        var exclusions = new LocalDaemon<>(paths.socket("cmand"), CmanProtocol.LOCAL, "ricci")
                .ask(new CmanRequest.ExclusionsQuery())
                .orElse(CmanReply.Exclusions.NONE);
        var risk = exclusions.of(Exclusion.Stage.PLANNED).map(planned -> switch (planned.harm()) {
            case RUN_TWICE -> "run-twice";
            case TAKE_OVER -> "take-over";
        });
        // Members that have lost their voting records may have no votes.
        return new QuorumOverride(epoch.number(), Math.max(1, epoch.votes()), status.overrideFences(),
                epoch.takeover().stayOff(), risk.orElse(NO_RISK));
    }
}
