package org.quorate.conga.legacy;

import java.io.IOException;
import org.quorate.conga.audit.AuditLog;
import org.quorate.conga.security.Clients;

/** A client of ricci 1.0. */
record Caller(String fingerprint, String address) {
    String name() {
        return "ricci-1.0@" + address;
    }

    /** The protocol has no read-only access. */
    boolean trustedBy(Clients clients) throws IOException {
        return clients.find(fingerprint).filter(client -> !client.readOnly()).isPresent();
    }

    void record(AuditLog audit, String action, String detail) {
        audit.add(new AuditLog.Origin(name(), "certificate", address, ""), action, detail, "allowed");
    }

    void recordRefusal(AuditLog audit, String action, String code) {
        audit.add(new AuditLog.Origin("", "", address, ""), action, fingerprint, "denied: " + code);
    }
}
