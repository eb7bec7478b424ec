package org.quorate.rgmanager.core.central;

import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.wording.Phrase;

/** An event for the event master. */
public sealed interface CentralEvent {
    /** For the log. */
    String line();

    /**
     * A member's manager came or went. One that went is known to run nothing any more, or its node is a member still.
     *
     * @param node node id
     * @param name of the node
     * @param up   whether it came
     */
    record Node(int node, String name, boolean up) implements CentralEvent {
        @Override
        public String line() {
            return "node " + name + (up ? " up" : " down");
        }
    }

    /**
     * A service came into another state.
     *
     * @param record   what was written of it then
     * @param exceeded whether it is not to be restarted where it ran, though its policy is to restart it
     */
    record Service(ServiceRecord record, boolean exceeded) implements CentralEvent {
        @Override
        public String line() {
            return record.name() + " is " + record.state().text();
        }

        boolean is(ServiceState state) {
            return record.is(state);
        }
    }

    /** Another configuration is in use on the master. */
    record Configuration(int version) implements CentralEvent {
        @Override
        public String line() {
            return "configuration version " + version;
        }
    }

    /**
     * Somebody asks for something by clusvcadm(8).
     *
     * @param target node id of the member asked for, 0 for none
     * @param domain whether the failover domain is to choose the member; scripts read it as {@code user_arg2}
     */
    record User(ServiceRequest request, ServiceName service, int target, boolean domain) implements CentralEvent {
        @Override
        public String line() {
            return Phrase.CALLER.mark() + " asks for " + ServicePhrases.verb(request) + " of " + service;
        }

        /** Whether the service is to be stopped and stay so. */
        public boolean isStop() {
            return request == ServiceRequest.STOP || request == ServiceRequest.STOP_USER;
        }
    }

    /** Everything that nobody runs is to be looked at again. */
    record Review(String why) implements CentralEvent {
        @Override
        public String line() {
            return why;
        }
    }

    /** A member is to run no services from now on, or may again. */
    record Maintenance(int node, String name, boolean on) implements CentralEvent {
        @Override
        public String line() {
            return name + (on ? " is " + Phrase.DRAINED.mark() : " is not " + Phrase.DRAINED.mark() + " any more");
        }
    }

    /** Something is due for a service, and no other event has brought it about. */
    record Due(ServiceName service) implements CentralEvent {
        @Override
        public String line() {
            return service + " is not as it should be";
        }
    }
}
