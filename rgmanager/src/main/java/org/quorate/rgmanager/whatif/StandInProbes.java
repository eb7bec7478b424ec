package org.quorate.rgmanager.whatif;

import java.util.HashMap;
import java.util.Map;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.wire.internal.DraftProbe;
import org.quorate.wire.internal.Sighting;

/** The answers to the probes of a rehearsed update, from what the real members have found. */
final class StandInProbes {
    /** Any other resource is inactive. */
    private final Map<Place, Integer> exitCodes = new HashMap<>();

    private record Place(int node, String path) {}

    /** The cores keep what they know of a resource whose probe gives no answer. */
    StandInProbes(ManagerSnapshot state) {
        state.sightings().filter(seen -> seen.kind().isStray() || seen.is(Sighting.Kind.HUNG, Sighting.Kind.WAIVED))
                .forEach(seen -> exitCodes.put(new Place(seen.node(), seen.resource()), DraftProbe.TIMED_OUT));
    }

    void add(int node, DraftProbe probe) {
        exitCodes.put(new Place(node, probe.path()), probe.exitCode());
    }

    ServicesEvent.AgentEnded answer(int node, ServicesEffect.RunTheAgent call) {
        String path = call.agent().node();
        int code = exitCodes.getOrDefault(new Place(node, path), AgentExit.NOT_RUNNING);
        return code == DraftProbe.TIMED_OUT
                ? ServicesEvent.AgentEnded.killed(call.service(), path, ServicesEvent.AgentEnded.Cause.TIMED_OUT)
                : new ServicesEvent.AgentEnded(call.service(), path, code);
    }
}
