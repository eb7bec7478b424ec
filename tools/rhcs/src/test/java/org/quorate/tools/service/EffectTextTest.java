package org.quorate.tools.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.quorate.prediction.Preview;
import org.quorate.protocol.rgmanager.ResourceChange;
import org.quorate.protocol.rgmanager.ResourceChange.Deed;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceChange.Kind;
import org.quorate.protocol.rgmanager.ServiceName;

class EffectTextTest {
    private static final IntFunction<String> NAMES = id -> id == 2 ? "am2" : "node " + id;

    private static List<String> told(RgReply.Effect effect) {
        return EffectText.of(new Preview(List.of(), effect.services(), effect.remarks(), ""), NAMES);
    }

    private static ServiceChange change(String name, Kind kind, int owner, String why, ResourceChange... resources) {
        return new ServiceChange(ServiceName.parse(name), kind, owner, why, List.of(resources));
    }

    @Test
    void eachServiceHasItsLine() {
        assertThat(told(new RgReply.Effect(List.of(
                change("db", Kind.UNTOUCHED, 2, ""),
                change("web", Kind.CHANGED, 2, "", new ResourceChange("service:web/fs:data", Deed.RESTART,
                        "device changes from /dev/a to /dev/b")),
                change("old", Kind.REMOVED, 3, "it is not in the new configuration"),
                change("off", Kind.REMOVED, 0, "it is not in the new configuration"),
                change("new", Kind.ADDED, 0, "it starts on am1")), List.of("odd")))).containsExactly(
                "Services:",
                "  service:db on am2 is left alone",
                "  service:web on am2 keeps running, but some resources change",
                "    restart     fs:data: device changes from /dev/a to /dev/b",
                "  service:old on node 3 stops and is removed: it is not in the new configuration",
                "  service:off (not running) stops and is removed: it is not in the new configuration",
                "  service:new is new: it starts on am1",
                "  note: odd",
                "Interrupted: service:web, service:old");
    }

    @Test
    void statesThatNothingIsInterrupted() {
        assertThat(told(new RgReply.Effect(List.of(change("db", Kind.RECONFIGURED, 2, "")), List.of())))
                .endsWith("No running service is interrupted.");
        assertThat(told(new RgReply.Effect(List.of(), List.of()))).containsExactly("Services: there are none");
    }

    @Test
    void withoutARunningManagerNothingIsKnown() {
        assertThat(EffectText.of(Preview.unknown("rgmanager does not answer on this node"), NAMES)).containsExactly(
                "Services: effect unknown, because rgmanager does not answer on this node");
    }

    @Test
    void whatStaysDownIsNamedLastInADryRunAndFirstInWarnings() {
        var changes = List.of(change("web", Kind.RESTARTED, 2, "it moves"), change("db", Kind.STOPPED, 2, "so"),
                change("mail", Kind.UNTOUCHED, 2, ""));

        assertThat(told(new RgReply.Effect(changes, List.of())))
                .endsWith("Interrupted: service:web, service:db", "Not running afterwards: service:db");
        assertThat(EffectText.warnings(changes.stream(), NAMES)).containsExactly(
                "Warning: service:db on am2 stops: so", "Note: service:web on am2 restarts: it moves");
        assertThat(EffectText.warnings(Collections.nCopies(25, changes.getFirst()).stream(), NAMES)).hasSize(21)
                .endsWith("Note: 5 more services are interrupted.");
    }
}
