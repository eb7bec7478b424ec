package org.quorate.simulation.configuration;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.ccsd.core.Candidate;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.simulation.daemon.Cmand;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.world.FileDisk;
import org.quorate.simulation.world.Machine;

/** A machine with a ccsd, which is started again whenever it ends, and with cmand alone or all other daemons. */
public final class ConfigurationNode {
    private static final Duration RESTART = Duration.ofSeconds(3);
    private static final Duration BOOT = Duration.ofSeconds(1);
    private static final Duration CMAND_BEHIND = Duration.ofMillis(1500);

    private final SimulatedNode node;
    private final ConfigurationCluster cluster;
    private final FileDisk disk = new FileDisk();
    /** What was in force here, as its history has it. */
    private final List<Candidate> history = new ArrayList<>();
    private Optional<Cmand> cmand = Optional.empty();
    private Optional<Ccsd> ccsd = Optional.empty();

    ConfigurationNode(SimulatedNode node, ConfigurationCluster cluster) {
        this.node = node;
        this.cluster = cluster;
    }

    /** The machine. */
    public Machine machine() {
        return node.machine();
    }

    /** Its disk, with cluster.conf. */
    public FileDisk disk() {
        return disk;
    }

    /**
     * Writes the file as an administrator does: begins something while ccsd runs, or puts it there while it does not.
     */
    public void edit(Candidate candidate) {
        var files = new ConfigurationFiles(disk, _ -> { });
        try {
            if (living().isPresent()) {
                files.edit(candidate);
            } else {
                files.activate(candidate);
            }
        } catch (IOException full) {
            throw new IllegalStateException(full);
        }
    }

    /** Puts the file there from a copy of another disk, beside all rules. */
    public void restore(Candidate candidate) {
        try {
            new ConfigurationFiles(disk, _ -> { }).restore(candidate);
        } catch (IOException full) {
            throw new IllegalStateException(full);
        }
    }

    /** Whether its file is somebody's unfinished work. */
    public boolean isEdited() {
        return new ConfigurationFiles(disk, _ -> { }).isEdited();
    }

    boolean hadInForce(Candidate candidate) {
        return history.contains(candidate);
    }

    void remember(Candidate candidate) {
        history.add(candidate);
    }

    /** What stands in its file; nothing where it is torn or missing. */
    public Optional<Candidate> onDisk() {
        return new ConfigurationFiles(disk, _ -> { }).live();
    }

    /** What is in force there, while its ccsd lives and is ready. */
    public Optional<Candidate> active() {
        return living().flatMap(Ccsd::active);
    }

    /** The epoch in which its ccsd is. */
    public Epoch epoch() {
        return living().map(Ccsd::epoch).orElse(Epoch.NONE);
    }

    /** {@code ccs_tool update}; nothing is answered if ccsd is not there or ends meanwhile. */
    public void update(Candidate candidate, Consumer<String> answer) {
        living().ifPresent(daemon -> daemon.update(candidate, answer));
    }

    /** {@code fence_ack_manual}, also of somebody who has not made sure. */
    public void declareOff(Machine victim) {
        cmand().ifPresent(daemon -> daemon.connect(machine().start("fence_ack_manual"), _ -> { }, () -> { })
                .tell(new CmanRequest.ReportFenced(victim.id(), epoch().number(), "override")));
    }

    Optional<Ccsd> living() {
        return ccsd.filter(daemon -> daemon.process().isAlive());
    }

    Optional<Cmand> cmand() {
        return cmand.filter(daemon -> daemon.process().isAlive()).or(node::cmand);
    }

    SimulatedNode node() {
        return node;
    }

    ConfigurationCluster cluster() {
        return cluster;
    }

    void boot() {
        var init = machine().start("init");
        init.at(node.now().plus(BOOT), this::startCcsd);
        init.at(node.now().plus(BOOT).plus(CMAND_BEHIND), this::startCmand);
    }

    /** Boots with all daemons, which follow the cluster.conf of this node's ccsd. */
    void bootAll() {
        var init = machine().start("init");
        init.at(node.now().plus(BOOT), this::startCcsd);
        init.at(node.now().plus(BOOT).plus(CMAND_BEHIND), node::boot);
        node.searchesConfigurationBy(() -> living().ifPresent(Ccsd::search));
    }

    private void startCcsd() {
        var process = machine().start("ccsd");
        ccsd = Optional.of(new Ccsd(this, process));
        process.whenEnded(() -> again(this::startCcsd));
        ccsd.get().begin();
    }

    private void startCmand() {
        var process = machine().start("cmand");
        cmand = Optional.of(new Cmand(node, process));
        process.whenEnded(() -> again(this::startCmand));
    }

    private void again(Runnable start) {
        machine().process("init").ifPresent(init -> init.at(node.now().plus(RESTART), start));
    }
}
