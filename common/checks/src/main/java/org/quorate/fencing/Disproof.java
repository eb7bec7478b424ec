package org.quorate.fencing;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;
import org.quorate.wire.Refused;

/** The rule that a victim whose old cmand still answers is not off, whatever a device or a person says. */
public final class Disproof {
    /** The code with which fenced refuses such a confirmation. */
    public static final String REFUSAL = "still-runs";
    /** How long the cmand must outlast a device's success. After an order to cycle, the power may go that late. */
    public static final Duration AFTER_SUCCESS = Duration.ofSeconds(5);
    /** How long it must outlast a confirmation. */
    public static final Duration AFTER_CONFIRMATION = Duration.ofMillis(500);

    private static final String CORRECT = "see what it has switched, and correct it with 'quorate fence set'";

    private Disproof() {}

    /** The evidence about one victim. */
    @FunctionalInterface
    public interface Witness {
        /** Whether its old cmand answers for {@link #AFTER_SUCCESS}; false at once for a node that is dead. */
        boolean stillRuns() throws InterruptedException;
    }

    /**
     * The devices of a method whose success says that the node has lost its power.
     *
     * @param unfence the node's devices of {@code <unfence>}
     */
    static List<FenceDevice> powerDevices(List<FenceDevice> method, List<FenceDevice> unfence) {
        return method.stream().filter(use -> !use.onlyCutsAccess(unfence) && !use.onlyListens() && !use.isHeuristic())
                .map(FenceDevice::plug).distinct().toList();
    }

    /** Why the success of these devices does not count. */
    static String of(String victim, List<FenceDevice> plugs) {
        return "the cmand of " + victim + " still answers after the agent's success, so this is probably the wrong"
                + " plug: " + inWords(plugs) + "; " + CORRECT + ", or overrule this with 'quorate fence confirm "
                + victim + " --even-if-running --yes' if it can do no harm although it runs";
    }

    /**
     * Why a method that was disproved does not run again. The victim may have been switched off since.
     *
     * @param unfence the node's devices of {@code <unfence>}
     */
    public static String earlier(String victim, List<FenceDevice> method, List<FenceDevice> unfence) {
        return "the cmand of " + victim + " still answered after an earlier success, so this is probably the wrong"
                + " plug: " + inWords(powerDevices(method, unfence)) + "; " + CORRECT
                + ", or overrule this with 'quorate fence confirm " + victim + " --yes' once it is off";
    }

    /** The refusal of a confirmation. */
    public static Refused refusal(String victim) {
        return new Refused(REFUSAL, victim + " is not off: its cmand still answers",
                "switch it off first. If it can do no harm although it runs, add --even-if-running");
    }

    private static String inWords(List<FenceDevice> plugs) {
        return plugs.stream().map(Disproof::inWords).collect(Collectors.joining(" and "));
    }

    private static String inWords(FenceDevice plug) {
        return "device " + plug.name() + plug.own().stream()
                .filter(one -> !one.isSecret() && FenceTarget.selectsBy(one.name())).map(Disproof::inWords)
                .collect(Collectors.joining());
    }

    private static String inWords(Setting setting) {
        return " " + setting.name() + "=" + setting.value();
    }
}
