package org.quorate.protocol.rgmanager;

import java.util.Map;
import org.quorate.wording.Phrase;

/** The names of requests, states and results for messages, each as a mark if the wordings differ. */
public final class ServicePhrases {
    private static final Map<ServiceRequest, Phrase> VERBS = Map.of(ServiceRequest.ENABLE, Phrase.TO_START,
            ServiceRequest.DISABLE, Phrase.DISABLE, ServiceRequest.RELOCATE, Phrase.TO_MOVE,
            ServiceRequest.FREEZE, Phrase.TO_PAUSE, ServiceRequest.UNFREEZE, Phrase.TO_RESUME);

    private ServicePhrases() {}

    /** Of a request. */
    public static String verb(ServiceRequest request) {
        return VERBS.containsKey(request) ? VERBS.get(request).mark() : request.words();
    }

    /** Of a service's state. */
    public static String state(ServiceState state) {
        return Phrase.state(state.text());
    }

    /** Of a result. */
    public static String result(ServiceResult result) {
        return result == ServiceResult.FROZEN ? Phrase.IS_FROZEN.mark() : result.text();
    }
}
