package org.quorate.rgmanager.core.agreement;

import org.quorate.protocol.rgmanager.ServiceRequest;

/** The purpose of a write, which the record does not show: a stop may be an administrator's or part of a move. */
public enum Intent {
    /** The service is meant to run. */
    RUN,
    /** It is to stay as it is until something changes: an administrator or a script says so, or its policy. */
    STOP,
    /** It is being disabled. */
    DISABLE,
    /** It is meant to run, but could not be stopped. The writer asks the others to have its node fenced. */
    FENCE,
    /** Release 0.2.0 wrote the record. Managers hand such a note on through any number of rolling upgrades. */
    UNKNOWN;

    /**
     * The intent of a request.
     *
     * @param central whether an event master orders all stops, also those of its own moves
     * @param purpose tells an administrator's stop from those of the event master
     */
    public static Intent of(ServiceRequest request, boolean central, RequestPurpose purpose) {
        if (request == ServiceRequest.DISABLE) {
            return DISABLE;
        }
        boolean stops = request == ServiceRequest.STOP_USER || central && request == ServiceRequest.STOP;
        return stops && (purpose == RequestPurpose.ADMINISTRATOR_STOPS || !central) ? STOP : RUN;
    }
}
