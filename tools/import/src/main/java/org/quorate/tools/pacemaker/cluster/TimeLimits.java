package org.quorate.tools.pacemaker.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.fencing.AgentCall;
import org.quorate.fencing.AgentMetadata;
import org.quorate.tools.pacemaker.cib.Seconds;
import org.quorate.tools.pacemaker.cib.Values;

/**
 * Pacemaker's limits on a call of a fence agent, as the agent's own timeouts. Pacemaker turns those off, so a login or
 * the wait for the power may take all of the limit there.
 */
final class TimeLimits {
    /** fenced takes a longer timeout for a mistake. */
    private static final long MOST_SECONDS = 9999;
    private static final String GENERAL = "stonith-timeout";
    private static final List<String> SWITCHING = List.of("pcmk_reboot_timeout", "pcmk_off_timeout", "pcmk_on_timeout");
    private static final List<String> ASKING =
            List.of("pcmk_monitor_timeout", "pcmk_status_timeout", "pcmk_list_timeout");
    /** They are not built on the library of fence-agents, from which all others have the three timeouts. */
    private static final Set<String> WITHOUT_TIMEOUTS =
            Set.of("fence_kdump", "fence_sanlock", "fence_virt", "fence_xvm", FencePlugins.BRIDGE);

    private final Values options;
    private final Function<String, Optional<AgentMetadata>> metadata;

    /** The metadata is that of an agent by its name, and is empty if the agent is not installed here. */
    TimeLimits(Values options, Function<String, Optional<AgentMetadata>> metadata) {
        this.options = options;
        this.metadata = metadata;
    }

    /** Whether a parameter of a device is one of these limits, with a duration. */
    static boolean isLimit(String name, Values parameters) {
        return (name.equals(GENERAL) || SWITCHING.contains(name) || ASKING.contains(name))
                && seconds(parameters, name).isPresent();
    }

    /** The timeouts, in seconds, that a device needs beyond those of fenced. */
    Map<String, Long> longer(Values parameters, String action) {
        long general = seconds(parameters, GENERAL).orElse(seconds(options, "fencing-timeout").orElse(0));
        long switching = Math.max(longest(parameters, SWITCHING.stream()),
                seconds(parameters, "pcmk_" + action + "_timeout").orElse(general));
        long any = Math.max(switching, longest(parameters, ASKING.stream()));
        var timeouts = new LinkedHashMap<String, Long>();
        timeouts.put("power_timeout", switching);
        timeouts.put("login_timeout", any);
        timeouts.put("shell_timeout", any);
        timeouts.values().removeIf(seconds -> seconds <= AgentCall.PACEMAKER_SECONDS);
        timeouts.replaceAll((_, seconds) -> Math.min(seconds, MOST_SECONDS));
        return timeouts;
    }

    /** Whether an agent has one of those timeouts. */
    boolean isKnownTo(String agent, String timeout) {
        return !WITHOUT_TIMEOUTS.contains(agent) && metadata.apply(agent).map(AgentMetadata::arguments)
                .filter(arguments -> !arguments.isEmpty()).map(arguments -> arguments.contains(timeout)).orElse(true);
    }

    private static long longest(Values parameters, Stream<String> names) {
        return names.mapToLong(name -> seconds(parameters, name).orElse(0)).max().orElse(0);
    }

    private static OptionalLong seconds(Values values, String name) {
        return Seconds.parse(values.get(name, text -> Seconds.parse(text).isPresent()).orElse(""));
    }
}
