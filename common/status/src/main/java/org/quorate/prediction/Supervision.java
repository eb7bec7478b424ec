package org.quorate.prediction;

import org.quorate.protocol.rgmanager.ServiceName;

/**
 * The beginning or end of a pause: a service, one of its instances or one of its resources is left alone afterwards, or
 * is checked again.
 *
 * @param name the node of the instance, or the path of the resource below the service; empty for the whole service
 */
public record Supervision(ServiceName service, Part part, String name, boolean paused) {
    /** The scope of a pause. */
    public enum Part { SERVICE, INSTANCE, RESOURCE }

    /** A sentence for people. */
    public String line() {
        return switch (part) {
            case SERVICE -> service + (paused ? " is paused: nothing checks it or takes it over." : checkedAgain());
            case INSTANCE -> "The instance of " + service + " on " + name + (paused ? " is paused." : checkedAgain());
            case RESOURCE -> name + " of " + service
                    + (paused ? " is no longer checked, but stops and starts with its service." : checkedAgain());
        };
    }

    private static String checkedAgain() {
        return " is checked again.";
    }
}
