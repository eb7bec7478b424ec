package org.quorate.tools.service;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import org.quorate.protocol.rgmanager.RgClient;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.system.Paths;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.wire.RefusedException;
import org.quorate.wording.Phrase;
import org.quorate.wording.Wording;

/** The services that an update of cluster.conf may have to wait for. */
public final class BusyServices {
    /** A start or stop that has taken this long is worth a note. */
    private static final long SLOW_SECONDS = 10;

    private BusyServices() {}

    /**
     * Waits until the managers have exchanged their states. An update that begins an epoch makes them begin anew, so
     * such updates in a row would otherwise keep them from moving any service.
     *
     * @return a note for each service whose start or stop is slow
     */
    public static List<String> beforeUpdate(Paths paths, String program, PrintStream err) {
        try (var _ = WaitReporter.start(program, err, () -> "the rgmanagers have not agreed on the services yet");
                var rgmanager = RgClient.connect(paths, program)) {
            return notes(rgmanager.agreedServices(), Instant.now()).stream().map(Wording.ofProgram(program)::text)
                    .toList();
        } catch (IOException | RefusedException _) {
            // An update needs no rgmanager, and may be what repairs it.
            return List.of();
        }
    }

    static List<String> notes(List<ServiceRecord> services, Instant now) {
        return services.stream().filter(service -> service.is(ServiceState.STARTING, ServiceState.STOPPING))
                .filter(service -> now.getEpochSecond() - service.transition() >= SLOW_SECONDS)
                .map(service -> "Note: " + service.name() + " has been " + service.state().text() + " for "
                        + (now.getEpochSecond() - service.transition()) + " s. If this update changes it, its node"
                        + " applies the update when that is over; see " + Phrase.WHY_ANY.mark() + ".")
                .toList();
    }
}
