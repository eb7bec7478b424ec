package org.quorate.postgres.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** One observation during a call, and the steps that are decided from it. Methods that add a step return this. */
final class Round {
    /** How long a call waits for something that the next check could finish too. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    final Options options;
    final Call call;
    final Facts facts;
    final Moment now;
    /** The steps so far; only appended to. */
    private final List<Step> steps = new ArrayList<>();

    Round(Options options, Call call, Facts facts, Moment now) {
        this.options = options;
        this.call = call;
        this.facts = facts;
        this.now = now;
    }

    ClusterView view() {
        return facts.view().orElseThrow();
    }

    PrimaryRecord record() {
        return view().record();
    }

    String self() {
        return view().self();
    }

    Data data() {
        return facts.data();
    }

    Server server() {
        return facts.server();
    }

    Optional<Upkeep> upkeep() {
        return server().session().flatMap(Session::upkeep);
    }

    boolean isRecordsPrimary() {
        return record().primary().equals(self());
    }

    /** Whether another node is the primary. Before a promotion, such a state is left from a loss of quorum. */
    boolean hasLeader() {
        return view().hasPrimary() && !isRecordsPrimary() && call.action() != Call.Action.PRE_PROMOTE;
    }

    boolean hasLasted(Moment since, Duration span) {
        return !now.isBefore(since.plus(span));
    }

    Round then(Step step) {
        steps.add(step);
        return this;
    }

    Round put(String node, Attribute attribute, String text) {
        boolean urgent = attribute == Attribute.STATE || attribute == Attribute.SCORE
                || attribute == Attribute.ARCHIVER;
        return (urgent || call.isCheck()) && !view().value(node, attribute).equals(text)
                ? then(new Step.Put(new ClusterView.Value(node, attribute, text))) : this;
    }

    Round put(Attribute attribute, String text) {
        return put(self(), attribute, text);
    }

    Round publish(NodeState state) {
        return put(Attribute.STATE, state.text());
    }

    Round score(long score) {
        return put(Attribute.SCORE, Long.toString(score));
    }

    Round note(String text) {
        return put(Attribute.NOTE, text);
    }

    /** This node cannot be promoted, and gets no readers. */
    Round standBy(NodeState state, String note) {
        return publish(state).score(Scores.UNFIT).note(note).put(Attribute.LAG, "").put(Attribute.READABLE, "");
    }

    Round configure(Wiring wiring) {
        return server().wiring().equals(wiring) ? this : then(new Step.Configure(wiring));
    }

    Round say(String text) {
        return then(new Step.Say(false, text));
    }

    Round warn(String text) {
        return then(new Step.Say(true, text));
    }

    Round await() {
        return then(new Step.Await(false));
    }

    /** Whether the call may wait for something that is about to happen. */
    boolean isPatient() {
        return call.action() != Call.Action.CHANGED && !hasLasted(call.began(), PATIENCE);
    }

    Round awaitOrSucceed() {
        return isPatient() ? await() : succeed();
    }

    Round succeed() {
        return then(new Step.Answer(Step.Result.SUCCESS, ""));
    }

    Round fail(String why) {
        return then(new Step.Answer(Step.Result.FAILURE, why));
    }

    boolean isEmpty() {
        return steps.isEmpty();
    }

    List<Step> steps() {
        return List.copyOf(steps);
    }
}
