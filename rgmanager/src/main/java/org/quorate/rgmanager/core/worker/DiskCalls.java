package org.quorate.rgmanager.core.worker;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.StoredDisks;
import org.quorate.rgmanager.core.part.Disk;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/** The agent calls that deal with the identity of a service's disk or volume group. */
public record DiskCalls(ServiceName service, Disk disk, StoredDisks stored) {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    /** The words by which the probes of {@code fs} and {@code lvm} report a program such as dd or fsck. */
    private static final String OPEN = " is open in process ";

    /** The same call, for which the agent goes by the stored identity, if there is one. */
    public RunAgent withIdentity(RunAgent call) {
        return stored.identity(disk.part()).filter(_ -> disk.comparesItself())
                .map(identity -> call.with("QUORATE_STORED_IDENTITY", identity.text())
                        .with("QUORATE_ACCEPT_COMMAND", acceptCommand())).orElse(call);
    }

    /** Whether {@link #identify} has to precede a start. */
    boolean needsIdentifying() {
        return !disk.comparesItself() || stored.identity(disk.part()).isEmpty();
    }

    /** The probe that tells the identity of the object that has the configured name here. */
    public RunAgent identify() {
        return probe().identifying();
    }

    private RunAgent probe() {
        var resource = disk.use().resource();
        var environment = new TreeMap<String, String>();
        disk.attributes().forEach((name, value) -> environment.put("OCF_RESKEY_" + name, value));
        disk.use().value("options").ifPresent(options -> environment.put("OCF_RESKEY_options", options));
        environment.put("OCF_RESKEY_name", resource.name());
        environment.put("OCF_RESOURCE_INSTANCE", resource.fullName());
        return new RunAgent(disk.use().path(), disk.probedAs() + ".sh", disk.probedAs(), resource.name(),
                RunAgent.PROBE, List.of(), 0, environment, LIMIT).asProbe();
    }

    /** The probe that finds a use of the disk under any name. The monitor of an OCF agent knows only its own use. */
    public RunAgent search(boolean thorough) {
        var call = thorough ? identify() : probe();
        return stored.identity(disk.part()).map(identity -> call.with("QUORATE_STORED_IDENTITY", identity.text())
                .lookingFor(identity.text())).orElse(call);
    }

    /** Whether a probe forbids the start. The built-in agents refuse a disk that a program has open by themselves. */
    boolean isOpen(AgentEnded probe) {
        return !disk.comparesItself() && probe.exitCode() == AgentExit.MISPLACED && probe.output().contains(OPEN);
    }

    /** The command after which the next start stores another disk. */
    public String acceptCommand() {
        String whole = service.type().equals(ServiceName.DEFAULT_TYPE) ? service.name() : service.text();
        return "quorate service accept-disk " + whole.replaceFirst("@\\d+$", "") + " " + disk.use().resource().name();
    }
}
