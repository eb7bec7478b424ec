package org.quorate.tools.admin.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Preview;
import org.quorate.prediction.Preview.Hazard;
import org.quorate.prediction.Remark;
import org.quorate.prediction.Scenario;
import org.quorate.prediction.Supervision;
import org.quorate.prediction.SwitchoverLoss;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.votes.PredictionVotes;

class EffectTest {
    private static final ServiceName WEB = ServiceName.parse("web");

    @Test
    void announcesOnlyWhatWouldBeCarriedOut() {
        var refused = new Effect(List.of("web runs"), List.of(), List.of(), true);

        assertThat(refused.announcing("The next start stores the disk.").lines()).containsExactly("web runs");
        assertThat(Effect.NONE.noting("Note").announcing("First").notes()).containsExactly("First", "Note");
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # slot | uncopied | accepted  | until | needs force | because
        cdc    | ''       | ''        | 2999  | true        | a consumer loses its changes
        ''     | cdc      | ''        | 2999  | true        | so it does if the target has no copy
        cdc    | ''       | db cdc    | 2999  | false       | the loss is accepted
        cdc    | ''       | db cdc    | 2001  | true        | the acceptance has ended
        cdc    | ''       | db other  | 2999  | true        | it is for another slot
        cdc    | ''       | other cdc | 2999  | true        | it is for another database
        """)
    void aLostSlotNeedsForceOrAnAcceptance(String slot, String uncopied, String accepted, int until, boolean refused,
            String because) {
        var config = ClusterConfig.despiteErrors(ClusterFile.parse(("<cluster><accepted_warning names='" + accepted
                + "' kind='slot-only-on-primary' until='" + until + "-01-01T00:00:00Z'/></cluster>").getBytes(UTF_8))
                .root().orElseThrow());
        var loss = new SwitchoverLoss(ServiceName.parse("db"), slot.lines().toList(), List.of(),
                "n2", uncopied.lines().toList());

        var effect = Effect.of(new Preview(List.of(), List.of(), List.of(), "", List.of(), false, List.of(), List.of(),
                List.of(loss)), config);

        assertThat(effect.objections()).as(because).hasSize(refused ? 1 : 0);
        assertThat(String.join("\n", effect.lines())).contains(slot + uncopied);
    }

    @ParameterizedTest
    @CsvSource({"db shop.public.cache, 0", "db shop.public.other, 1"})
    void anUnloggedTableWithRowsNeedsForceOrAnAcceptance(String accepted, int objections) {
        var config = ClusterConfig.despiteErrors(ClusterFile.parse(("<cluster><accepted_warning names='" + accepted
                + "' kind='unlogged-tables' until='2999-01-01T00:00:00Z'/></cluster>").getBytes(UTF_8))
                .root().orElseThrow());

        var effect = Effect.ofLosses(List.of(new SwitchoverLoss(ServiceName.parse("db"), List.of(),
                List.of("shop.public.cache"), "n2", List.of())), config);

        assertThat(effect.objections()).hasSize(objections);
        assertThat(String.join("\n", effect.lines())).contains("empties the unlogged table shop.public.cache");
    }

    @Test
    void aPreviewNamesThePausesOfServicesThatRunOn() {
        var config = ClusterConfig.despiteErrors(ClusterFile.parse("<cluster/>".getBytes(UTF_8)).root().orElseThrow());
        var preview = new Preview(List.of(), List.of(untouched(WEB), untouched(ServiceName.parse("other"))), List.of(),
                "", List.of(new Supervision(WEB, Supervision.Part.SERVICE, "", true),
                        new Supervision(WEB, Supervision.Part.INSTANCE, "n1", true),
                        new Supervision(WEB, Supervision.Part.RESOURCE, "script:app", false)), false, List.of(),
                List.of(), List.of());

        var effect = Effect.of(preview, config);

        assertThat(effect.services()).map(Effect.Service::name).containsExactly("service:web");
        assertThat(effect.lines()).containsExactly("service:web is paused: nothing checks it or takes it over.",
                "The instance of service:web on n1 is paused.", "script:app of service:web is checked again.",
                "No running service is interrupted.");
    }

    @Test
    void aServiceThatRunsOnUnattendedIsNamedAndNotInterrupted() {
        var outcome = new Outcome(WEB.text(), Fate.STAYS.text(), "n1", List.of("n1"), List.of(),
                Remark.HANDS_OFF.text(), "");

        var effect = Effect.of(Prediction.of(new Scenario(List.of("n1"), false, true), new PredictionVotes(true, 2, 2),
                List.of(), List.of(outcome), List.of()));

        assertThat(effect.objections()).isEmpty();
        assertThat(effect.lines()).endsWith("service:web stays on n1. Its node is paused.",
                "No running service is interrupted.");
    }

    @Test
    void abandoningNeedsForceAndWaitingDoesNot() {
        var config = ClusterConfig.despiteErrors(ClusterFile.parse("<cluster/>".getBytes(UTF_8)).root().orElseThrow());
        var removed = new ServiceChange(ServiceName.parse("old"), ServiceChange.Kind.ABANDONED, 1, "", List.of());
        var effect = Effect.of(new Preview(List.of(), List.of(removed), List.of(), "", List.of(), false, List.of(
                new Preview.Postponed(WEB, "", List.of("script:app")),
                new Preview.Postponed(ServiceName.parse("db"), "n1", List.of())), List.of(), List.of()), config);

        assertThat(effect.objections()).map(line -> line.split(" would ", -1)[0])
                .containsExactly("service:old", "script:app of service:web");
        assertThat(effect.lines())
                .contains("Note: service:db keeps its old definition: the change waits for 'quorate resume n1'.");
    }

    private static ServiceChange untouched(ServiceName service) {
        return new ServiceChange(service, ServiceChange.Kind.UNTOUCHED, 1, "", List.of());
    }

    /** The parts of a preview of release 0.6.0 that a command needs. */
    record FormerPreview(List<ServiceChange> services, List<String> remarks, String unknown, List<String> pauses,
            List<String> postponed, List<String> risks) {}

    @Test
    void eachHazardHasItsOwnKeyAndCrossesBetweenReleases() throws IOException {
        var hazards = Stream.of(Hazard.Kind.STRAY_COPY, Hazard.Kind.UNREADY_INSTANCE, Hazard.Kind.PAUSED_DEPENDENT)
                .map(kind -> new Hazard(kind, "a risk")).toList();
        String sent = PredictorProcess.encode(
                new Preview(List.of(), List.of(), List.of(), "", List.of(), false, List.of(), hazards, List.of()));
        var former = PredictorProcess.decode(sent, FormerPreview.class);

        assertThat(optionsFor(sent)).containsExactly("--override", "stray-copy,unready-instance,paused-dependent");
        assertThat(former.risks()).containsExactly("a risk", "a risk", "a risk");
        assertThat(optionsFor(PredictorProcess.encode(former))).containsExactly("--override", "older-release");
    }

    private static List<String> optionsFor(String preview) throws IOException {
        var config = ClusterConfig.despiteErrors(ClusterFile.parse("<cluster/>".getBytes(UTF_8)).root().orElseThrow());
        return Consent.optionsFor(Effect.of(PredictorProcess.decode(preview, Preview.class), config).allObjections());
    }
}
