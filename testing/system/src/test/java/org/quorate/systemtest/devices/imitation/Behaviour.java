package org.quorate.systemtest.devices.imitation;

import java.time.Duration;

/**
 * The speed and the limits of a device.
 *
 * @param login     how long a login takes
 * @param switching how long after it has accepted the order the device cuts the power
 * @param report    how long after that it still says "on"
 * @param logins    how many logins it allows at a time; 0 while an administrator holds the only one
 * @param refusing  whether it has another password than the nodes know
 */
public record Behaviour(Duration login, Duration switching, Duration report, int logins, boolean refusing) {
    /** A device that does everything at once, for any number of callers. */
    public static final Behaviour PROMPT =
            new Behaviour(Duration.ZERO, Duration.ZERO, Duration.ZERO, Integer.MAX_VALUE, false);

    /** This behaviour with another time for a login. */
    public Behaviour withLogin(Duration time) {
        return new Behaviour(time, switching, report, logins, refusing);
    }

    /** This behaviour with another time from the order to the power cut. */
    public Behaviour withSwitching(Duration time) {
        return new Behaviour(login, time, report, logins, refusing);
    }

    /** This behaviour with another time from the power cut to the status "off". */
    public Behaviour withReport(Duration time) {
        return new Behaviour(login, switching, time, logins, refusing);
    }

    /** This behaviour with another number of logins at a time. */
    public Behaviour withLogins(int count) {
        return new Behaviour(login, switching, report, count, refusing);
    }

    /** This behaviour with a password that the nodes do not know. */
    public Behaviour withOtherPassword() {
        return new Behaviour(login, switching, report, logins, true);
    }

    String line() {
        return login + " " + switching + " " + report + " " + logins + " " + refusing;
    }

    static Behaviour parse(String line) {
        String[] words = line.split(" ");
        return new Behaviour(Duration.parse(words[0]), Duration.parse(words[1]), Duration.parse(words[2]),
                Integer.parseInt(words[3]), Boolean.parseBoolean(words[4]));
    }
}
