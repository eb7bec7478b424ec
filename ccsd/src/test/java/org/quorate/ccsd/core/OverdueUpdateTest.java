package org.quorate.ccsd.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.ccsd.core.CcsdEffect.AnswerUpdate;
import org.quorate.ccsd.core.CcsdEffect.Broadcast;
import org.quorate.ccsd.core.CcsdEffect.RefuseUpdate;
import org.quorate.ccsd.core.CcsdEffect.WakeAt;
import org.quorate.ccsd.core.GroupMessage.Drop;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;

/** A member that hangs, or can never read the new file: who asked is answered, and the next update is taken. */
class OverdueUpdateTest {
    private static final Candidate ONE = Wired.ONE;
    private static final Candidate TWO = Wired.TWO;
    private static final Candidate THREE = new Candidate("alpha", 3, "three");
    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);
    private static final NodeId N3 = new NodeId(3);
    private static final long ASKED = 10;

    private final Distribution core = new Distribution(N1, ONE, Basis.UNKNOWN, Optional.empty());
    /** What the core wants to be told later. */
    private final List<WakeAt> alarms = new ArrayList<>();
    private Moment now = Moment.START;

    @BeforeEach
    void form() {
        on(new CcsdEvent.EpochInstalled(epoch(1), 3, 1));
        List.of(N1, N2, N3).forEach(node -> say(node, ONE));
    }

    private List<CcsdEffect> on(CcsdEvent event) {
        var effects = core.on(event, now);
        effects.stream().filter(WakeAt.class::isInstance).map(WakeAt.class::cast).forEach(alarms::add);
        return effects;
    }

    /** Lets all the time pass that the core has asked for. */
    private List<CcsdEffect> waitForAlarms() {
        var due = List.copyOf(alarms);
        alarms.clear();
        var effects = new ArrayList<CcsdEffect>();
        due.forEach(alarm -> {
            now = alarm.when();
            effects.addAll(on(alarm.event()));
        });
        return effects;
    }

    private static Epoch epoch(long number) {
        var groups = new TreeMap<String, Long>();
        groups.put(Distribution.GROUP, 1L);
        var members = Arrays.asList(N1, N2, N3).stream().map(id ->
                new Member(id, new NodeName("n" + id), 1, 1, 1, groups, List.of(), 0)).toList();
        return new Epoch(number, members, true, 2, members.size(), List.of(), List.of(), List.of());
    }

    private List<CcsdEffect> say(NodeId node, Candidate has) {
        return on(new CcsdEvent.Told(node, new GroupMessage.Announce(has.version(), has.digest(), true, "", 1, true)));
    }

    private GroupMessage.Begin ask(long ticket, Candidate candidate) {
        var begin = (GroupMessage.Begin) ((Broadcast) on(new CcsdEvent.UpdateAsked(ticket, candidate)).getFirst())
                .message();
        on(new CcsdEvent.Told(N1, begin));
        on(new CcsdEvent.StageAsked(20, 1, begin.update(), N1, candidate, false, 1));
        on(new CcsdEvent.Stored(20, begin.update(), Optional.empty()));
        return begin;
    }

    private void takeForce(GroupMessage.Begin begin) {
        var effects = new ArrayList<CcsdEffect>();
        List.of(N1, N2, N3).forEach(node ->
                effects.addAll(on(new CcsdEvent.PeerStaged(begin.update(), node, Optional.empty()))));
        on(new CcsdEvent.Told(N1, ((Broadcast) effects.getLast()).message()));
        on(new CcsdEvent.Activated(TWO, Optional.empty()));
    }

    @Test
    void namesAMemberThatCannotReadTheNewFile() {
        takeForce(ask(ASKED, TWO));
        // Node 2 missed the message, since the epoch ended, and cannot fetch the file.
        on(new CcsdEvent.EpochInstalled(epoch(2), 3, 2));
        say(N1, TWO);
        say(N3, TWO);
        say(N2, ONE);
        var answer = (AnswerUpdate) waitForAlarms().stream().filter(AnswerUpdate.class::isInstance).findFirst()
                .orElseThrow();
        assertThat(answer.members()).extracting(NodeName::name).containsExactly("n1", "n3");
        assertThat(answer.troubles()).containsExactly("n2: it still has version 1; see ccsd.log there");
        assertThat(on(new CcsdEvent.UpdateAsked(11, THREE))).noneMatch(RefuseUpdate.class::isInstance);
    }

    @Test
    void blamesNoChangeOfMembershipForSlowConfirmations() {
        takeForce(ask(ASKED, TWO));
        say(N1, TWO);
        assertThat(waitForAlarms()).filteredOn(RefuseUpdate.class::isInstance).singleElement()
                .satisfies(one -> assertThat(((RefuseUpdate) one).line()).contains(
                        "too few members have confirmed version 2 within 30 s; it may still come into force"));
        assertThat(core.active()).isEqualTo(TWO);
    }

    @Test
    void namesAMemberThatHangsBeforeTheCommit() {
        var begin = ask(ASKED, TWO);
        on(new CcsdEvent.PeerStaged(begin.update(), N1, Optional.empty()));
        on(new CcsdEvent.PeerStaged(begin.update(), N3, Optional.empty()));
        var effects = waitForAlarms();
        assertThat(effects).filteredOn(RefuseUpdate.class::isInstance).singleElement()
                .satisfies(one -> assertThat(((RefuseUpdate) one).line()).contains("no answer within 30 s from [n2]",
                        "nothing was changed"));
        assertThat(effects).contains(new Broadcast(new Drop(begin.update())));
        on(new CcsdEvent.Told(N1, new Drop(begin.update())));
        assertThat(on(new CcsdEvent.UpdateAsked(11, THREE))).noneMatch(RefuseUpdate.class::isInstance);
    }

    @Test
    void abandonsTheUpdateOfAHungInitiator() {
        on(new CcsdEvent.Told(N2, new GroupMessage.Begin("2-1-1", 2, TWO.digest())));
        ask(ASKED, THREE);
        assertThat(waitForAlarms()).contains(new Broadcast(new Drop("2-1-1")));
        on(new CcsdEvent.Told(N3, new Drop("2-1-1")));
        assertThat(on(new CcsdEvent.UpdateAsked(11, THREE))).noneMatch(RefuseUpdate.class::isInstance);
        // When it wakes up, its message comes too late for all.
        var late = on(new CcsdEvent.Told(N2, new GroupMessage.Commit("2-1-1", 2, TWO.digest())));
        assertThat(late).noneMatch(CcsdEffect.Activate.class::isInstance);
        assertThat(core.active()).isEqualTo(ONE);
    }
}
