package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.config.ClusterConfig;
import org.quorate.simulation.configuration.LiveUpdates;
import org.quorate.simulation.daemon.Cmand;
import org.quorate.simulation.daemon.Rgmanager;
import org.quorate.simulation.daemon.ServiceLocks;
import org.quorate.simulation.draft.RandomConfiguration;
import org.quorate.simulation.draft.Rearrangement;
import org.quorate.simulation.fault.Commands;
import org.quorate.simulation.fault.Degradations;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.FaultContext;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.fault.MovingNodes;
import org.quorate.simulation.invariant.AgreedEpochs;
import org.quorate.simulation.invariant.AtRest;
import org.quorate.simulation.invariant.ConfirmedValuesLast;
import org.quorate.simulation.invariant.CutOffByMore;
import org.quorate.simulation.invariant.FailedStartNeverRuns;
import org.quorate.simulation.invariant.FencedBeforeRecovered;
import org.quorate.simulation.invariant.FencedByRight;
import org.quorate.simulation.invariant.GroupsHearNoGap;
import org.quorate.simulation.invariant.Invariant;
import org.quorate.simulation.invariant.LockOutlastsResources;
import org.quorate.simulation.invariant.MemberOrVictim;
import org.quorate.simulation.invariant.NoTwoHolders;
import org.quorate.simulation.invariant.NoTwoOwners;
import org.quorate.simulation.invariant.NobodyResumed;
import org.quorate.simulation.invariant.OneDiskMaster;
import org.quorate.simulation.invariant.OneQuorum;
import org.quorate.simulation.invariant.OneResourceOneNode;
import org.quorate.simulation.invariant.PairSurvives;
import org.quorate.simulation.lasting.Defect;
import org.quorate.simulation.lasting.Minority;
import org.quorate.simulation.lasting.TheOthersGoOn;
import org.quorate.simulation.policy.AdministrativeHolds;
import org.quorate.simulation.policy.EveryServiceWhereItsPolicySays;
import org.quorate.simulation.policy.NothingElseRuns;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/** The simulation that a seed alone stands for: everything that can go wrong, everything that must hold. */
public final class Scenario {
    /** In which faults happen. */
    public static final int MINUTES = 2;

    private static final int LARGE = 11;
    private static final List<String> CONFIGURATIONS =
            List.of("three-nodes.conf", "two-nodes.conf", "five-nodes.conf", "four-nodes.conf");

    private Scenario() {}

    /** The seed chooses among the configurations that come with the simulator, and their fencing. */
    public static Simulation of(long seed) {
        return StorageScenario.isDrawnBy(seed) ? StorageScenario.of(seed, "", Simulation.text(fixture(seed)))
                : ReturnAfterOverride.forSomeSeeds(seed, 100, conf(seed), conf -> complete(seed, "", conf));
    }

    /** The same, with one member that decides about all services. */
    public static Simulation central(long seed) {
        return StorageScenario.isDrawnBy(seed)
                ? StorageScenario.of(seed, " --central", centrally(Simulation.text(fixture(seed))))
                : complete(seed, " --central", centrally(conf(seed)));
    }

    static String centrally(String conf) {
        return conf.replace("<rm ", "<rm central_processing=\"1\" ");
    }

    /** The seed's fixture with another {@code <rm>} element. Half of the seeds have central processing. */
    static String withServices(long seed, String rm) {
        String conf = Simulation.text(fixture(seed)).replaceFirst("(?s)<rm .*</rm>", rm);
        return seed / 4 % 2 == 0 ? conf : centrally(conf);
    }

    private static String conf(long seed) {
        return conf(seed, fixture(seed));
    }

    /** The text of a fixture; some seeds add a quorum disk. */
    static String conf(long seed, String fixture) {
        return QuorumDiskScenario.forSomeSeeds(seed, Simulation.text(fixture));
    }

    static String fixture(long seed) {
        return CONFIGURATIONS.get(Math.floorMod(seed, CONFIGURATIONS.size()));
    }

    /** A given configuration. */
    public static Simulation of(long seed, String name, byte[] clusterConf) {
        return complete(Simulation.of(seed, seed + " --conf " + name, clusterConf));
    }

    /** Everything drawn from the seed: the configuration, what becomes of it, and where services have to end. */
    public static Simulation random(long seed) {
        var configuration = new RandomConfiguration(Chance.of(~seed));
        var chance = Chance.of(-seed);
        var policy = new EveryServiceWhereItsPolicySays();
        var remains = new NothingElseRuns();
        var wishes = new AdministrativeHolds();
        return checked(seed, " --random", document(seed, configuration))
                .faults(Faults.all()).faults(Faults.ofServices()).faults(List.of(edits(seed, configuration)))
                .with(policy::watch).with(remains::watch)
                .servicesLeftAlone().eventually(policy, remains, wishes)
                .afterwards(site -> policy.restartOne(site, chance, wishes))
                .afterwards(site -> policy.takeBack(site, wishes));
    }

    /** A minority breaks for good, and the others have to go on by themselves. */
    public static Simulation lasting(long seed) {
        return lasting(seed, List.of(Defect.values()));
    }

    /** The same with some kinds of defects alone. */
    static Simulation lasting(long seed, List<Defect> kinds) {
        var minority = new Minority(Chance.of(~seed), kinds);
        var others = new TheOthersGoOn(minority);
        return checked(seed, " --lasting", conf(seed))
                .with(others::watch).eventually(new EveryServiceRuns())
                .leftToItselfAfter(site -> {
                    minority.breakDown(site);
                    others.begin(site);
                }, others);
    }

    /** Machines that grow old: slow, hesitating, forgetful and walled in; their fence devices answer at once. */
    public static Simulation worn(long seed) {
        return complete(seed, " --worn", conf(seed))
                .with(site -> site.fences().answerAtOnce()).faults(Degradations.all());
    }

    /** Half of the stops of scripts return before their program has ended. */
    public static Simulation sloppy(long seed) {
        return complete(seed, " --sloppy", seed / 4 % 2 == 0 ? conf(seed) : centrally(conf(seed)))
                .with(site -> site.agents().sloppyStops().draw(500, Chance.of(~seed))).faults(Faults.ofServices());
    }

    /** People who use {@code cman_tool}, also at the wrong moment. */
    public static Simulation commanded(long seed) {
        return complete(seed, " --commanded", conf(seed)).faults(Commands.all());
    }

    /** Nodes that left or are fenced lose their votes, and administrators use {@code cman_tool} too. */
    public static Simulation standing(long seed) {
        return complete(seed, " --standing", lastNodeStanding(Simulation.text(largerFixture(seed))))
                .faults(Commands.all());
    }

    static String lastNodeStanding(String conf) {
        return conf.replaceFirst("<cman(?![^>]*two_node)", "<cman last_node_standing=\"1\"");
    }

    /**
     * The cluster starts from the files of release 0.2.0, and its nodes change between the rules of 0.6.0 and today's
     * whenever they restart.
     */
    public static Simulation upgrading(long seed) {
        var chance = Chance.of(~seed);
        return complete(seed, " --upgrading", conf(seed))
                .with(site -> site.nodes().forEach(node -> {
                    node.installs(chance.permille(700));
                    node.hasFilesWithoutRecords(chance.oneOf(List.of(1L, 40L, 43L, 900L)));
                }))
                .with(site -> site.world().watch(event -> {
                    if (event instanceof WorldEvent.PoweredOn(var node, var boot) && boot > 1) {
                        site.node(node).installs(chance.permille(150));
                    }
                })).faults(Faults.shutDowns().oftener(3));
    }

    private static String largerFixture(long seed) {
        return List.of("three-nodes.conf", "four-nodes.conf", "five-nodes.conf").get(Math.floorMod(seed, 3));
    }

    /** Administrators run {@code fence_node} in the middle of all other faults. */
    public static Simulation manual(long seed) {
        return complete(seed, " --manual", conf(seed)).faults(Commands.fenceNode());
    }

    /** Quorum moves from one partition to another with nodes that reboot, while fencing mostly fails. */
    public static Simulation shifting(long seed) {
        var fixture = seed % 4 == 0 ? "five-nodes.conf" : "three-nodes.conf";
        return checked(seed, " --shifting", conf(seed, fixture))
                .faults(Faults.noFencing(), MovingNodes.fault(), Faults.shutDowns().oftener(6), Faults.pauses())
                .eventually(new EveryServiceRuns());
    }

    /** ccsd runs beside all other daemons and distributes changes of nodes, votes and services during the faults. */
    public static Simulation updated(long seed) {
        var chance = Chance.of(~seed);
        return updated(seed, " --updated", chance,
                conf(seed, chance.oneOf(List.of("four-nodes.conf", "five-nodes.conf"))));
    }

    private static Simulation updated(long seed, String option, Chance chance, String conf) {
        var services = new Rearrangement(chance, conf);
        var updates = new LiveUpdates(services, chance.branch());
        return complete(Simulation.of(seed, seed + option, services.document()))
                .with(site -> {
                    var time = Duration.ofMinutes(MINUTES);
                    updates.install(site, time);
                    new Fault("update", Duration.ofSeconds(8), _ -> updates.edit())
                            .begin(new FaultContext(site, chance.branch(), Moment.START.plus(time)));
                    Rearranged.seeToOldNames(site, services);
                })
                .faults(new Fault("ccsd crash", Duration.ofSeconds(40), _ -> updates.killCcsd()))
                .always(_ -> updates.broken()).eventually(_ -> updates.missing());
    }

    /** The same with so many nodes that joins share views and epochs, and only some members tell what all know. */
    public static Simulation large(long seed) {
        var more = IntStream.rangeClosed(6, LARGE).mapToObj(node -> """
                <clusternode name="node%1$d" nodeid="%1$d" votes="1"><fence>
                <method name="power"><device name="pdu" port="%1$d"/></method>
                <method name="blade"><device name="chassis" blade="%1$d"/></method></fence></clusternode>
                """.formatted(node)).collect(Collectors.joining());
        return updated(seed, " --large", Chance.of(~seed),
                Simulation.text("five-nodes.conf").replace("</clusternodes>", more + "</clusternodes>"));
    }

    private static Fault edits(long seed, RandomConfiguration configuration) {
        return new Fault("edit", Duration.ofSeconds(40), scene -> {
            configuration.edit();
            scene.site().update(ClusterConfig.read(document(seed, configuration).getBytes(UTF_8)).config()
                    .orElseThrow());
        });
    }

    private static String document(long seed, RandomConfiguration configuration) {
        return QuorumDiskScenario.forSomeSeeds(seed, new String(configuration.document(), UTF_8));
    }

    private static Simulation complete(long seed, String option, String conf) {
        return complete(Simulation.of(seed, seed + option, conf.getBytes(UTF_8)));
    }

    private static Simulation complete(Simulation simulation) {
        return always(simulation, simulation.config().cman().twoNode()).faults(Faults.all())
                .eventually(new EveryServiceRuns());
    }

    /**
     * A cluster with all invariants and no faults.
     *
     * @param option what selects this scenario in {@link ClusterSim}, with a leading space
     */
    static Simulation checked(long seed, String option, String conf) {
        var simulation = Simulation.of(seed, seed + option, conf.getBytes(UTF_8));
        return always(simulation, simulation.config().cman().twoNode());
    }

    static Simulation always(Simulation simulation, boolean twoNode) {
        return alwaysWith(simulation, twoNode, new MemberOrVictim());
    }

    /**
     * Adds the invariants that do not depend on how victims are settled, and one that does.
     *
     * @param claim says which nodes a record may leave out
     */
    static Simulation alwaysWith(Simulation simulation, boolean twoNode, Invariant claim) {
        var cuts = new CutOffByMore(twoNode, simulation.config().totem().token());
        var quorum = new OneQuorum();
        var one = new OneResourceOneNode();
        var locks = new LockOutlastsResources(ServiceLocks::resourceOf);
        return simulation.with(site -> cuts.watch(site.world(),
                        epoch -> Cmand.storedVotes(site.world(), simulation.config(), epoch)))
                .with(site -> one.sharing(site::isShared))
                .with(site -> quorum.watch(site.world(), simulation.config().totem().token()))
                .with(site -> locks.reservations(
                        (node, service) -> Rgmanager.isReservedEverywhere(site, node, service)))
                .always(cuts, one, new NoTwoOwners(), new NoTwoHolders(),
                        new FencedBeforeRecovered(ServiceLocks::resourceOf), new FencedByRight(), new AgreedEpochs(),
                        quorum, claim, new OneDiskMaster(), new NobodyResumed(), new PairSurvives(),
                        locks, new FailedStartNeverRuns(), new GroupsHearNoGap(),
                        new ConfirmedValuesLast()).eventually(new AtRest());
    }
}
