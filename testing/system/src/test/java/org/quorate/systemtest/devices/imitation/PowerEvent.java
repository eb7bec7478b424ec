package org.quorate.systemtest.devices.imitation;

/**
 * An entry of the devices' log.
 *
 * @param nanos when it happened, by {@link System#nanoTime}, which all processes of a machine share
 * @param step  what happened
 * @param bay   the number of the blade
 */
public record PowerEvent(long nanos, Step step, int bay) {
    /** An order that a device has accepted, or a change of power that it has completed. */
    public enum Step { ORDERED_OFF, OFF, ORDERED_ON, ON }

    String line() {
        return nanos + " " + step + " " + bay;
    }

    static PowerEvent parse(String line) {
        String[] words = line.split(" ");
        return new PowerEvent(Long.parseLong(words[0]), Step.valueOf(words[1]), Integer.parseInt(words[2]));
    }
}
