package org.quorate.fencing;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.quorate.config.xml.Setting;
import org.quorate.margin.Limit;

/**
 * One call of a fence agent, for whatever action and by whichever program: its whole input, and its time limit.
 *
 * <p>Pacemaker turns the three timeouts of the fence-agents library off, and gives a call 60 s. Their defaults are only
 * 3 to 20 s, so each is raised to 60 s here, unless cluster.conf sets it or the agent's default is longer.
 *
 * @param limit after which the agent is killed
 */
public record AgentCall(Path program, AgentInput input, Duration limit) {
    /** Pacemaker's default limit on a call, to which each of the agent's timeouts is raised. */
    public static final long PACEMAKER_SECONDS = 60;

    private static final List<Setting> PATIENT = List.of(timeout("login_timeout", PACEMAKER_SECONDS),
            timeout("power_timeout", PACEMAKER_SECONDS), timeout("shell_timeout", PACEMAKER_SECONDS));
    /** A device that has let the agent in is there, so even in a hurry it gets time to switch. */
    private static final List<Setting> HURRIED_SWITCHING =
            List.of(timeout("power_timeout", PACEMAKER_SECONDS), timeout("shell_timeout", 20));
    private static final Set<String> QUESTIONS = Set.of("status", "monitor", "list", "list-status");

    /** Lets an agent's own timeout come first, because its message names the cause. */
    private static final long QUESTION_SLACK_SECONDS = 10;
    private static final long SWITCHING_SLACK_SECONDS = 30;
    private static final long LEAST_SWITCHING_SECONDS = 120;

    static AgentCall of(Path program, AgentInput configured, AgentMetadata agent, Pace pace) {
        boolean question = isQuestion(configured);
        var longer = pace == Pace.PATIENT ? PATIENT : question ? List.<Setting>of() : HURRIED_SWITCHING;
        var input = configured.with(longer.stream().filter(one -> isRaised(one, configured, agent)).toList());
        long seconds = question ? forQuestion(configured, agent)
                : forSwitching(pace == Pace.PATIENT ? input : configured, agent);
        return new AgentCall(program, input, Duration.ofSeconds(seconds));
    }

    private static boolean isQuestion(AgentInput input) {
        return input.value("action").map(action -> action.toLowerCase(Locale.ROOT)).filter(QUESTIONS::contains)
                .isPresent();
    }

    /**
     * The limit that a slow device meets first. That is the agent's own timeout for the login or for the switching,
     * together with the waits that it is told to make, unless the agent has no such timeout or is killed sooner.
     */
    Limit tightest(AgentMetadata agent) {
        boolean question = isQuestion(input);
        String setting = question ? "login_timeout" : "power_timeout";
        long own = question ? input.seconds(setting, agent) : polling(input, agent);
        long waits = question ? 0 : input.seconds("delay", agent) + input.seconds("power_wait", agent);
        long pace = waits * 1000;
        return own > 0 && own + waits < limit.toSeconds() ? new Limit((own + waits) * 1000, setting, pace)
                : new Limit(limit.toMillis(), "", pace);
    }

    private static Setting timeout(String name, long seconds) {
        return new Setting(name, Long.toString(seconds));
    }

    /** An agent without the parameter would warn of it, and a default of 0 means no limit. */
    private static boolean isRaised(Setting timeout, AgentInput configured, AgentMetadata agent) {
        long usual = configured.seconds(timeout.name(), agent);
        return configured.value(timeout.name()).isEmpty() && usual > 0 && usual < Long.parseLong(timeout.value());
    }

    /** The library also limits a helper program, such as ipmitool, by power_timeout. */
    private static long forQuestion(AgentInput input, AgentMetadata agent) {
        return QUESTION_SLACK_SECONDS + Collections.max(List.of(PACEMAKER_SECONDS,
                input.seconds("login_timeout", agent) + 2 * input.seconds("shell_timeout", agent),
                input.seconds("power_timeout", agent)));
    }

    /** The library's power_timeout counts polls, with a sleep after each. */
    private static long polling(AgentInput input, AgentMetadata agent) {
        return input.seconds("power_timeout", agent) * Math.max(1, input.seconds("stonith_status_sleep", agent));
    }

    /** The library waits for "off" and then for "on". */
    private static long forSwitching(AgentInput input, AgentMetadata agent) {
        long polling = polling(input, agent);
        return Math.max(LEAST_SWITCHING_SECONDS, SWITCHING_SLACK_SECONDS + input.seconds("delay", agent)
                + input.seconds("timeout", agent) + 2 * (input.seconds("power_wait", agent) + polling)
                + 2 * input.seconds("login_timeout", agent) + 4 * input.seconds("shell_timeout", agent));
    }

    /** The same call, for a caller that cannot wait longer than this. */
    AgentCall within(Duration most) {
        return new AgentCall(program, input, Collections.min(List.of(limit, most)));
    }
}
