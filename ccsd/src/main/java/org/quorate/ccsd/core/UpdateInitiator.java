package org.quorate.ccsd.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.ccsd.core.CcsdEffect.AnswerDryRun;
import org.quorate.ccsd.core.CcsdEffect.AnswerUpdate;
import org.quorate.ccsd.core.CcsdEffect.Broadcast;
import org.quorate.ccsd.core.CcsdEffect.RefuseUpdate;
import org.quorate.ccsd.core.CcsdEffect.StageAt;
import org.quorate.ccsd.core.CcsdEvent.PeerStaged;
import org.quorate.ccsd.core.GroupMessage.Announce;
import org.quorate.ccsd.core.GroupMessage.Begin;
import org.quorate.ccsd.core.GroupMessage.Commit;
import org.quorate.ccsd.core.GroupMessage.Drop;
import org.quorate.ccsd.core.UpdateProgress.Stage;
import org.quorate.ccsd.core.UpdateStaging.Claim;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Refused;

/**
 * The updates that this node was asked for: waits for its turn, has all members stage, says that it is in force once
 * all have, and answers once all have it.
 */
final class UpdateInitiator {
    private static final Refused NOT_QUORATE =
            new Refused("EPERM", "Unable to honor update request. Cluster is not quorate.");
    private static final Refused CHANGED =
            new Refused("EAGAIN", "the membership changed during the update", "nothing was changed; try again");

    private static final int REPEATED = 8;
    private static final int ATTEMPTS = 10;

    private final LocalState local;
    private final UpdateStaging staging;
    /** Unanswered dry runs by name; all are of the current epoch. */
    private final SortedMap<String, UpdateProgress> dryRuns = new TreeMap<>();
    /** The one update this node is making; present exactly until its client is answered. */
    private Optional<UpdateProgress> update = Optional.empty();
    /** Abandoned updates, oldest first; their Drop is repeated in new epochs until their version is reached. */
    private final List<UpdateProgress> givenUp = new ArrayList<>();
    /** Updates and dry runs named so far; only grows, so names are unique. */
    private long names;

    UpdateInitiator(LocalState local, UpdateStaging staging) {
        this.local = local;
        this.staging = staging;
    }

    List<CcsdEffect> propose(long ticket, Candidate candidate) {
        return propose(ticket, candidate, 1);
    }

    private List<CcsdEffect> propose(long ticket, Candidate candidate, int attempt) {
        var refusal = whyNot(candidate);
        if (refusal.isPresent()) {
            return List.of(new RefuseUpdate(ticket, refusal.get()));
        }
        var mine = make(ticket, candidate, attempt);
        update = Optional.of(mine);
        return List.of(new Broadcast(new Begin(mine.name(), candidate.version(), candidate.digest())));
    }

    List<CcsdEffect> tryOut(long ticket, Candidate candidate) {
        var refusal = local.epoch().quorate() ? absent().or(local::rival) : Optional.of(NOT_QUORATE);
        if (refusal.isPresent()) {
            return List.of(new RefuseUpdate(ticket, refusal.get()));
        }
        var dryRun = make(ticket, candidate, 1);
        dryRuns.put(dryRun.name(), dryRun);
        return stageAtAll(dryRun, true);
    }

    private UpdateProgress make(long ticket, Candidate candidate, int attempt) {
        names++;
        return new UpdateProgress(local.self() + "-" + local.epoch().number() + "-" + names, ticket, candidate,
                local.active().version(), local.members(), attempt);
    }

    private Optional<Refused> whyNot(Candidate candidate) {
        if (!local.epoch().quorate()) {
            return Optional.of(NOT_QUORATE);
        }
        if (update.isPresent()) {
            return Optional.of(new Refused("EAGAIN", "an update to version " + update.get().candidate().version()
                    + " by " + local.name(local.self()) + " is under way", "wait until it has finished"));
        }
        return absent().or(local::rival).or(() -> local.whyNot(candidate));
    }

    private Optional<Refused> absent() {
        var without = local.epoch().members().stream().filter(m -> !m.isIn(Distribution.GROUP)).map(Member::name)
                .toList();
        return without.isEmpty() ? Optional.empty() : Optional.of(new Refused("EHOSTDOWN", "no ccsd answers on "
                + without, "try again if the node has just joined; otherwise start ccsd there, or take the node out "
                + "of the cluster"));
    }

    private List<CcsdEffect> stageAtAll(UpdateProgress one, boolean dryRun) {
        return one.members().stream().map(member -> (CcsdEffect) new StageAt(one.ticket(), one.name(),
                local.epoch().number(), member, local.name(member), dryRun,
                local.nextAgreement(local.basis().epoch()))).toList();
    }

    /** Somebody's turn has come. */
    List<CcsdEffect> begun(String name) {
        if (update.isEmpty() || !update.get().name().equals(name)) {
            return List.of();
        }
        var mine = update.get();
        var claim = staging.claim().orElseThrow();
        if (claim.update().equals(name)) {
            mine.goOn(Stage.STAGING);
            return stageAtAll(mine, false);
        }
        if (claim.is(mine.candidate())) {
            mine.goOn(Stage.FOLLOWING);
            return List.of();
        }
        return refuse(staging.busy(claim));
    }

    List<CcsdEffect> collect(PeerStaged answer) {
        var dryRun = dryRuns.get(answer.update());
        if (dryRun != null) {
            return dryRun.answered(answer.member(), answer.refusal()) ? report(dryRun) : List.of();
        }
        if (update.isEmpty() || !update.get().name().equals(answer.update())
                || !update.get().answered(answer.member(), answer.refusal())) {
            return List.of();
        }
        var mine = update.get();
        if (mine.refusals().isEmpty()) {
            mine.goOn(Stage.COMMITTING);
            return List.of(new Broadcast(
                    new Commit(mine.name(), mine.candidate().version(), mine.candidate().digest())));
        }
        if (mine.attempt() < ATTEMPTS && mine.refusals().values().stream()
                .allMatch(refused -> refused.code().equals(UpdateStaging.STALE))) {
            givenUp.add(mine);
            mine.goOn(Stage.WAITING);
            return List.of(new Broadcast(new Drop(mine.name())));
        }
        String reasons = mine.refusals().entrySet().stream()
                .map(one -> local.name(one.getKey()) + ": " + one.getValue().line())
                .collect(Collectors.joining("\n"));
        var effects = new ArrayList<>(refuse(new Refused("EINVAL", reasons)));
        givenUp.add(mine);
        effects.add(new Broadcast(new Drop(mine.name())));
        return effects;
    }

    private List<CcsdEffect> report(UpdateProgress dryRun) {
        dryRuns.remove(dryRun.name());
        var refusals = new TreeMap<NodeName, Refused>();
        dryRun.refusals().forEach((node, refused) -> refusals.put(local.name(node), refused));
        return List.of(new AnswerDryRun(dryRun.ticket(), dryRun.from(), names(dryRun.members()), refusals));
    }

    /** Whether this is asked for and not answered yet. */
    boolean isMaking(long ticket) {
        return update.filter(one -> one.ticket() == ticket).isPresent();
    }

    /** Somebody has waited long enough for an answer. */
    List<CcsdEffect> overdue(long ticket, SortedMap<NodeId, Announce> announced) {
        if (!isMaking(ticket)) {
            return List.of();
        }
        var mine = update.get();
        if (mine.stage() == Stage.COMMITTING) {
            return late(mine, announced);
        }
        long seconds = Distribution.UPDATE_LIMIT.toSeconds();
        if (mine.stage() == Stage.FOLLOWING) {
            return refuse(new Refused("EAGAIN",
                    "the same update by another node did not finish within " + seconds + " s", "see ccs_tool status"));
        }
        givenUp.add(mine);
        var effects = new ArrayList<>(refuse(new Refused("EAGAIN", "no answer within " + seconds + " s from "
                + names(List.copyOf(mine.awaited())), "check ccsd there; nothing was changed")));
        effects.add(new Broadcast(new Drop(mine.name())));
        return effects;
    }

    /** It was told to take force, and somebody does not say that it has it. */
    private List<CcsdEffect> late(UpdateProgress mine, SortedMap<NodeId, Announce> announced) {
        var without = local.members().stream().filter(member -> announced.get(member) == null
                || !announced.get(member).has(mine.candidate())).toList();
        int votes = local.epoch().votes() - local.epoch().members().stream()
                .filter(member -> without.contains(member.id())).mapToInt(Member::votes).sum();
        if (votes < local.epoch().quorum() && local.members().equals(mine.members())) {
            return refuse(new Refused("EAGAIN", "too few members have confirmed version " + mine.candidate().version()
                    + " within " + Distribution.UPDATE_LIMIT.toSeconds() + " s; it may still come into force",
                    "see ccs_tool status"));
        }
        if (!local.mayDecide() || !local.active().equals(mine.candidate()) || local.rival().isPresent()
                || votes < local.epoch().quorum()) {
            return refuse(doubtful(mine));
        }
        update = Optional.empty();
        var having = local.members().stream().filter(member -> !without.contains(member)).toList();
        var troubles = without.stream().map(member -> local.name(member) + ": "
                + (announced.containsKey(member) ? "it still has version " + announced.get(member).version()
                + "; see ccsd.log there" : "its ccsd does not answer")).toList();
        return List.of(new AnswerUpdate(mine.ticket(), mine.from(), mine.candidate().version(), names(having),
                troubles));
    }

    /** Somebody gave an update up, its own or that of a node that hangs. */
    List<CcsdEffect> dropped(String name, Optional<Claim> claim) {
        if (update.isPresent() && update.get().name().equals(name) && update.get().stage() != Stage.WAITING) {
            return refuse(new Refused("EAGAIN", "another node aborted the update because this node stalled",
                    "nothing was changed; try again"));
        }
        return claim.isPresent() && update.isPresent() && update.get().stage() == Stage.FOLLOWING
                ? refuse(new Refused("EAGAIN", "the same update by " + local.name(claim.get().initiator())
                        + " was refused", "its log says why"))
                : List.of();
    }

    /** Once all members have said what they have, a committing update is in force everywhere or nowhere. */
    List<CcsdEffect> resolveCommit(SortedMap<NodeId, Announce> announced) {
        if (update.isEmpty() || !announced.keySet().containsAll(local.members())) {
            return List.of();
        }
        var mine = update.get();
        var said = local.members().stream().map(announced::get).toList();
        if (said.stream().allMatch(one -> one.has(mine.candidate()))) {
            if (!local.epoch().quorate()) {
                return refuse(doubtful(mine));
            }
            if (local.rival().isPresent()) {
                // Should the other half be quorate and cut this one off, nobody has it. Fencing tells.
                return List.of();
            }
            update = Optional.empty();
            var troubles = local.members().stream().filter(member -> !announced.get(member).trouble().isEmpty())
                    .map(member -> local.name(member) + ": " + announced.get(member).trouble()).toList();
            return List.of(new AnswerUpdate(mine.ticket(), mine.from(), mine.candidate().version(),
                    names(local.members()), troubles));
        }
        if (mine.stage() == Stage.WAITING) {
            update = Optional.empty();
            return propose(mine.ticket(), mine.candidate(), mine.attempt() + 1);
        }
        if (mine.stage() == Stage.COMMITTING && !local.active().equals(mine.candidate())
                && said.stream().noneMatch(one -> one.has(mine.candidate()))) {
            return local.members().containsAll(mine.members()) ? again(mine) : refuse(doubtful(mine));
        }
        return List.of();
    }

    /** Told to take force, but the epoch was over before, and it is known that nobody took it. */
    private List<CcsdEffect> again(UpdateProgress mine) {
        if (mine.attempt() == ATTEMPTS) {
            return refuse(CHANGED);
        }
        givenUp.add(mine);
        update = Optional.empty();
        var effects = new ArrayList<CcsdEffect>(List.of(new Broadcast(new Drop(mine.name()))));
        effects.addAll(propose(mine.ticket(), mine.candidate(), mine.attempt() + 1));
        return effects;
    }

    /** Who was told that the update is in force, and who was not, may be away from each other now. */
    private Refused doubtful(UpdateProgress mine) {
        boolean isHere = local.active().equals(mine.candidate());
        return new Refused("EAGAIN", "the membership changed while version " + mine.candidate().version()
                + " was being committed; it is " + (isHere ? "in force here, and perhaps "
                + "nowhere else" : "not in force here"), isHere ? "see ccs_tool status once the nodes are back"
                : "repeat the update with the same file once the nodes are back");
    }

    private List<NodeName> names(List<NodeId> nodes) {
        return nodes.stream().map(local::name).toList();
    }

    /** The epoch is over: what has not been told to take force never will. */
    List<CcsdEffect> leave() {
        var effects = new ArrayList<CcsdEffect>();
        dryRuns.values().forEach(dryRun -> effects.add(new RefuseUpdate(dryRun.ticket(), CHANGED)));
        dryRuns.clear();
        if (update.filter(one -> one.stage() != Stage.COMMITTING).isPresent()) {
            update.filter(one -> one.stage() == Stage.STAGING).ifPresent(givenUp::add);
            // cman makes an epoch for each change of the configuration too: updates in a row meet them.
            if (update.get().attempt() < ATTEMPTS) {
                update.get().goOn(Stage.WAITING);
            } else {
                effects.addAll(refuse(CHANGED));
            }
        }
        return effects;
    }

    /** Another epoch has begun: its members need not keep what this node did not bring into force. */
    List<CcsdEffect> arrive() {
        if (update.isPresent() && (!local.isMember()
                || update.get().stage() == Stage.WAITING && !local.epoch().quorate())) {
            return refuse(update.get().stage() == Stage.WAITING ? NOT_QUORATE : doubtful(update.get()));
        }
        // Whether all have heard it in the epoch before is not known; the more often it was tried, the less it matters.
        givenUp.removeIf(one -> one.candidate().version() <= local.active().version());
        return local.isMember()
                ? givenUp.reversed().stream().limit(REPEATED).<CcsdEffect>map(one ->
                        new Broadcast(new Drop(one.name()))).toList()
                : List.of();
    }

    private List<CcsdEffect> refuse(Refused refused) {
        long ticket = update.orElseThrow().ticket();
        update = Optional.empty();
        return List.of(new RefuseUpdate(ticket, refused));
    }
}
