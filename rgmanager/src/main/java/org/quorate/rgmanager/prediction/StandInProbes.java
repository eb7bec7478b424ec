package org.quorate.rgmanager.prediction;

import java.util.HashMap;
import java.util.Map;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;

/** The answers to the probes of a predicted update, from what the real members have found. */
final class StandInProbes {
    /** Any other resource is inactive. */
    private final Map<Place, DraftProbe> probes = new HashMap<>();

    private record Place(int node, String path) {}

    /** The cores keep what they know of a resource whose probe gives no answer. */
    StandInProbes(ManagerSnapshot state) {
        state.sightings().filter(seen -> seen.kind().isStray() || seen.is(Sighting.Kind.HUNG, Sighting.Kind.WAIVED))
                .forEach(seen -> add(seen.node(), new DraftProbe("", seen.resource(), DraftProbe.TIMED_OUT)));
    }

    void add(int node, DraftProbe probe) {
        probes.put(new Place(node, probe.path()), probe);
    }

    AgentEnded answer(int node, ServicesEffect.RunTheAgent call) {
        String path = call.agent().node();
        var probe = probes.getOrDefault(new Place(node, path), new DraftProbe("", path, AgentExit.NOT_RUNNING));
        return probe.exitCode() == DraftProbe.TIMED_OUT
                ? AgentEnded.killed(call.service(), path, AgentEnded.Cause.TIMED_OUT)
                : new AgentEnded(call.service(), path, probe.exitCode(), "", AgentEnded.Cause.EXITED,
                        new Identity(probe.identity()));
    }
}
