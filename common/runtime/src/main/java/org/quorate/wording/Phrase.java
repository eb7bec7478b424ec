package org.quorate.wording;

import java.util.EnumSet;

/**
 * A state or a piece of advice inside a message. A daemon cannot know who will read a decision, so it writes a mark
 * with the phrase's name and subjects, and a {@link Wording} replaces that where the message leaves the daemon. Marks
 * travel between nodes, so the names must not change. An older node shows a phrase that it does not know by its name,
 * so a new phrase is named after RHCS's words.
 */
public enum Phrase {
    FROZEN("frozen", "paused"),
    UNFROZEN("unfrozen", "resumed"),
    HANDS_OFF("hands-off", "paused"),
    UNMANAGED("unmanaged", "paused"),
    IS_FROZEN("Failure: Service is frozen", "Failure"),
    DRAINED("in maintenance", "drained"),
    STOPPED("stopped", "down"),
    DISABLED("disabled", "stopped"),
    IT_IS_DISABLED("it is disabled", "an order keeps it stopped"),
    IT_WAS_DISABLED("it was disabled", "an order keeps it stopped"),
    DISABLED_OR_STOPPED("disabled or stopped", "stopped"),
    ENABLED("enabled", "started"),
    ENABLES("enables", "starts"),
    DISABLE("disable", "stop"),
    ILLEGAL("illegal", "ruled out"),

    TO_START("enable", "start"),
    TO_MOVE("relocate", "move"),
    TO_PAUSE("freeze", "pause"),
    TO_RESUME("unfreeze", "resume"),
    TO_UNMANAGE("unmanage", "pause"),
    TO_MANAGE("manage", "resume"),
    BY_COMMAND("asked for by clusvcadm or quorate", "ordered by an administrator"),
    CALLER("clusvcadm", "an administrator"),
    NODE_OPTION("with -m", "after the service's name"),
    STOP_OPTION("-d", "quorate service stop {0}"),
    PAUSE_OPTION("-Z", "quorate service pause {0}"),

    START("clusvcadm -e {0}", "quorate service start {0}"),
    STOP("clusvcadm -d {0}", "quorate service stop {0}"),
    RESTART("clusvcadm -R {0}", "quorate service restart {0}"),
    RESTART_INSTANCES("clusvcadm -R {0} -m NODE", "quorate service restart {0}"),
    RESUME("clusvcadm -U {0}", "quorate service resume {0}"),
    RESUME_RESOURCE("clusvcadm --manage {0} --resource {1}", "quorate service resume {0}"),
    RESUME_NODE("clusvcadm --hands-on -m {0}", "quorate resume {0}"),
    END_DRAIN("ccs_tool maintenance {0} off", "quorate node resume {0}"),
    LIFT_BAN("clusvcadm --unban {0} -m {1}", "quorate service clear {0} {1}"),
    REPAIR("clusvcadm -c {0}", "quorate service clear {0} --keep-bans"),
    REPAIR_INSTANCE("clusvcadm -c {0} -m {1}", "quorate service clear {0} {1} --keep-bans"),
    RESTART_INSTANCE("clusvcadm -R {0} -m {1}", "quorate service restart {0} --on {1}"),
    START_WITH_OLD_DATA("clusvcadm -e {0} -m {1} --force", "quorate service start {0} {1} --old-data"),
    UNLOCK("clusvcadm -u", "quorate service unlock"),
    CONFIRM_STOPPED("clusvcadm -d {0} --stopped", "quorate service stop {0} --stopped --yes"),
    CONFIRM_OFF("fence_ack_manual {0}", "quorate fence confirm {0} --yes"),

    WHY("clustat --why {0}", "quorate service why {0}"),
    WHY_ANY("clustat --why", "quorate service why"),
    SHOW_SERVICES("clustat", "quorate status"),
    SHOW_VICTIMS("fence_tool ls", "quorate status"),
    SHOW_VOTES("cman_tool status", "quorate status");

    /** Unicode keeps these three for the internal use of programs, so no text has them. */
    static final char BEGIN = 0xFDD0;
    static final char SUBJECT = 0xFDD1;
    static final char END = 0xFDD2;

    private final String ofRhcs;
    private final String ofQuorate;

    Phrase(String ofRhcs, String ofQuorate) {
        this.ofRhcs = ofRhcs;
        this.ofQuorate = ofQuorate;
    }

    /** The mark, with the services, nodes or resources that the phrase names. */
    public String mark(Object... subjects) {
        var mark = new StringBuilder().append(BEGIN).append(name());
        for (Object subject : subjects) {
            mark.append(SUBJECT).append(subject);
        }
        return mark.append(END).toString();
    }

    /** The name of a service's state by RHCS's word, as a mark if the wordings differ. */
    public static String state(String word) {
        return word.equals(STOPPED.ofRhcs) ? STOPPED.mark() : word.equals(DISABLED.ofRhcs) ? DISABLED.mark() : word;
    }

    /** Whether a marked message begins with a command that changes the cluster. */
    public static boolean beginsWithOrder(String message) {
        return EnumSet.range(START, CONFIRM_OFF).stream()
                .anyMatch(order -> message.startsWith(BEGIN + order.name() + SUBJECT));
    }

    String pattern(Wording wording) {
        return wording == Wording.QUORATE ? ofQuorate : ofRhcs;
    }
}
