package org.quorate.rgmanager.process;

import java.util.Optional;

/**
 * What the descendants of a resource's agent keep when they leave its control group, as pam_systemd makes them do in
 * {@code su -}. That also clears the environment and resets the limits. But every process inherits its timer slack,
 * the time by which the kernel may wake it late, so each resource gets a value of its own close to the usual 50 µs.
 *
 * <p>Other users can neither read the value nor choose their audit session, so they cannot pass for the resource.
 *
 * @param slackNanos   the timer slack
 * @param auditSession that of the rgmanager which has chosen the mark; empty if the kernel has no auditing
 */
record ProcessMark(int slackNanos, String auditSession) {
    static final int LEAST_SLACK = 50_001;
    static final int MOST_SLACK = 99_999;

    /** The mark in what {@link #text} has returned. */
    static Optional<ProcessMark> parse(String text) {
        String[] words = text.split("/", -1);
        return Optional.of(words).filter(_ -> words.length == 2 && words[0].matches("\\d{5}"))
                .map(_ -> new ProcessMark(Integer.parseInt(words[0]), words[1]));
    }

    static String auditSessionOf(Object process) {
        return ProcFile.read(process, "sessionid");
    }

    String text() {
        return slackNanos + "/" + auditSession;
    }
}
