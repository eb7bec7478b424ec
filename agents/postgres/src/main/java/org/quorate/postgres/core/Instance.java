package org.quorate.postgres.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Server.Phase;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/**
 * The core of one PostgreSQL instance. For each call of the agent, the supervisor observes, asks {@link #next} and
 * carries out the steps, until one of them is the answer. Nothing is decided between two calls, so a frozen service is
 * left alone, and the record is written only while rgmanager holds the primary's lock.
 */
public final class Instance {
    /** How long clients are served before a demotion, while a checkpoint makes the shutdown short. */
    private static final Duration CHECKPOINT_WAIT = Duration.ofSeconds(30);

    private final Options options;
    private final Shutdown shutdown = new Shutdown();
    private final Members members = new Members();
    private final CommitWatch commits = new CommitWatch();
    private final Watermarks watermarks = new Watermarks();
    private final Recovery recovery = new Recovery(shutdown);
    private final Primary primary;
    private final Replica replica;
    /** The current call; the two fields below change with it. */
    private Call call = new Call(Call.Action.STATUS, "", 0, Moment.START);
    /** The attempt of the current call, if that is a promotion. */
    private Promotion promotion = new Promotion(shutdown, members);
    /** The steps of the current call that are taken only once in it. */
    private final List<Step> taken = new ArrayList<>();

    /** Where clients should go. */
    public enum Role {
        /** Writers, and readers since no replica is recent enough. */
        PRIMARY_FOR_ALL,
        PRIMARY,
        /** Readers. */
        REPLICA,
        /** Nobody, although the server accepts connections. */
        RUNNING,
        NONE
    }

    /** Knows nothing of earlier calls. */
    public Instance(Options options) {
        this.options = options;
        var findings = new Findings();
        primary = new Primary(members, findings, commits);
        replica = new Replica(shutdown, findings);
    }

    /** A call begins; the last one may have been cut short. */
    public void begin(Call next) {
        call = next;
        promotion = new Promotion(shutdown, members);
        taken.clear();
        recovery.begin(next);
    }

    /** The steps to take before the next observation; never none. */
    public List<Step> next(Facts facts, Moment now) {
        var round = new Round(options, call, facts, now);
        shutdown.observe(facts.server());
        watermarks.observe(round);
        if (recovery.tend(round)) {
            return round.steps();
        }
        if (facts.view().filter(ClusterView::quorate).isPresent()) {
            Archiving.report(round);
        }
        Round decided = switch (call.action()) {
            case START, STATUS, PRE_PROMOTE, CHANGED -> check(round);
            case PROMOTE -> promotion.next(round);
            case DEMOTE -> demote(round);
            case STOP -> facts.server().is(Phase.ABSENT) ? round.succeed() : shutdown.complete(round);
        };
        var steps = CommitNotes.addTo(watermarks.addTo(decided), decided);
        assert !steps.isEmpty() : facts;
        steps.stream().filter(step -> step instanceof Step.StartServer || step instanceof Step.Checkpoint)
                .forEach(taken::add);
        return steps;
    }

    /** The answer of the call after a step has failed. {@code facts} are those from which the step was decided. */
    public Step.Answer failed(Facts facts, Step step, String why) {
        interrupted();
        var server = facts.server();
        var result = switch (call.action()) {
            case PROMOTE -> Step.Result.FAILURE;
            case STOP -> server.is(Phase.ABSENT) ? Step.Result.SUCCESS : Step.Result.FAILURE;
            // No check follows the demotion in a switchover, so a server that still runs must fail it.
            case DEMOTE -> isDemoted(facts) ? Step.Result.SUCCESS : Step.Result.FAILURE;
            case START, STATUS, PRE_PROMOTE, CHANGED -> {
                if (fault(server).isPresent() || step instanceof Step.StartServer) {
                    yield Step.Result.FAILURE;
                }
                yield server.is(Phase.PRIMARY) ? Step.Result.PRIMARY
                        : step instanceof Step.WriteMark || step instanceof Step.Configure ? Step.Result.FAILURE
                        : Step.Result.SUCCESS;
            }
        };
        return new Step.Answer(result, why);
    }

    /** The last steps may not have been carried out. */
    public void interrupted() {
        members.interrupted();
    }

    /** The role of the server, for load balancers. */
    public Role role(Facts facts) {
        var round = new Round(options, call, facts, call.began());
        if (facts.view().isEmpty() || facts.server().silent()) {
            return Role.NONE;
        }
        boolean readable = round.view().value(round.self(), Attribute.READABLE).equals("1");
        if (Primary.isOpen(round) && round.view().hasPrimary()) {
            return readable ? Role.PRIMARY_FOR_ALL : Role.PRIMARY;
        }
        if (readable && facts.server().is(Phase.STANDBY) && facts.server().ours()) {
            return Role.REPLICA;
        }
        return facts.server().is(Phase.PRIMARY, Phase.STANDBY) ? Role.RUNNING : Role.NONE;
    }

    private Round check(Round round) {
        var server = round.server();
        boolean starts = call.action() == Call.Action.START;
        if (ManualPrimary.isHere(round, shutdown)) {
            return ManualPrimary.check(round, shutdown);
        }
        if (!server.ours() && !server.is(Phase.ABSENT, Phase.STOPPING) && !shutdown.isUnderWay()
                || starts && !server.is(Phase.ABSENT) && shutdown.isUnderWay() && !server.is(Phase.STOPPING)) {
            // A server that somebody else has started lacks the cluster's settings.
            if (starts) {
                return shutdown.complete(round);
            }
            return server.is(Phase.PRIMARY) ? primary.next(round) : disown(round);
        }
        var fault = fault(server);
        if (fault.isPresent()) {
            return (round.facts.view().isPresent() ? resign(round) : round).fail(fault.get());
        }
        if (server.is(Phase.PRIMARY) && !shutdown.isUnderWay()) {
            if (call.isCheck() && Primary.isOpen(round)) {
                commits.observe(round);
                if (commits.callsForFailover(round)) {
                    return shutdown.kill(resign(round)).fail("the server " + commits.trouble().orElseThrow());
                }
            }
            return primary.next(round);
        }
        if (round.facts.view().isEmpty()) {
            // Nothing can be decided, but the server is none the worse.
            return starts ? round.fail("rgmanager does not answer") : round.succeed();
        }
        if (starts && shutdown.isUnderWay() && round.record().generation() == 0) {
            return shutdown.complete(round);
        }
        return replica.next(round);
    }

    /** Such a standby takes no orders, so no election may wait for it before rgmanager has restarted it. */
    private Round disown(Round round) {
        String why = "a server that the cluster did not start uses " + options.data();
        return (round.facts.view().isPresent() ? round.standBy(NodeState.NONE, why) : round).fail(why);
    }

    private Optional<String> fault(Server server) {
        if (server.hasCrashed()) {
            // A start replaces a server that had crashed before it.
            return Optional.of("the server has exited").filter(_ -> call.action() != Call.Action.START
                    || server.is(Phase.ORPHANS) || taken.contains(new Step.StartServer(true)));
        }
        if (server.ours() && server.is(Phase.STOPPING)) {
            return Optional.of("somebody else is stopping the server");
        }
        return Optional.of("the server does not answer").filter(_ -> server.silent() && server.ours());
    }

    /** Lets the replicas elect, and rgmanager see that one of them would be ready sooner. */
    static Round resign(Round round) {
        return round.isRecordsPrimary() && round.view().hasPrimary()
                ? round.publish(NodeState.REPLICA).score(Scores.afterCrash(round.options, false)) : round;
    }

    /** After a clean shutdown only the archiver may be left, which can take long and commits nothing. */
    private boolean isDemoted(Facts facts) {
        var server = facts.server();
        return server.is(Phase.ABSENT) || server.is(Phase.STOPPING) && shutdown.isUnderWay()
                && facts.data().control().state() == Control.State.SHUT_DOWN && server.helpers().senders() == 0;
    }

    /** PostgreSQL cannot demote a running server. A clean shutdown sends all WAL to the replicas first. */
    private Round demote(Round round) {
        var server = round.server();
        if (isDemoted(round.facts)) {
            if (round.facts.view().filter(ClusterView::quorate).isEmpty() || round.record().generation() == 0) {
                return round.succeed();
            }
            if (ManualPrimary.isHere(round, shutdown)) {
                return ManualPrimary.declare(round).succeed();
            }
            return (Copy.of(round).isResumable()
                    ? round.publish(NodeState.at(round.record().generation(), round.data().control().reached()))
                    : resign(round)).succeed();
        }
        if (server.is(Phase.PRIMARY) && server.session().isPresent() && !server.silent() && !shutdown.isUnderWay()
                && !Shutdown.lacksQuorum(round) && !round.hasLasted(call.began(), CHECKPOINT_WAIT)) {
            if (server.checkpoints() == Server.Checkpoints.RUNNING) {
                return round.then(new Step.Await(round.hasLasted(call.began(), Duration.ofSeconds(1))));
            }
            if (taken.isEmpty()) {
                return round.then(new Step.Checkpoint(1));
            }
        }
        return shutdown.complete(round);
    }
}
