package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Polling;
import tools.jackson.databind.JsonNode;

/** {@code quorate check --if-down}, and what the cluster then does. */
interface PredictionCases extends Cases {
    private Output check(String arguments) {
        return trio().at(1, "sh", "-c", "quorate check -t 10 " + arguments);
    }

    /** Its rule stays, since the next cases replace cluster.conf. */
    @Test
    @Order(19)
    default void aPowerCutEndsAsPredicted() {
        trio().settle();
        List.of("db", "parts").forEach(name -> trio().clusvcadm(1, "-r", name, "-m", "amcluster2").text());
        trio().await("app runs", () -> trio().state("service:app").startsWith("started"));
        String free = "<service name=\"db\" domain=\"only23\"";
        String ruled = free + " apart=\"mail\"";
        trio().clusvcadm(1, "-r", "mail", "-m", "amcluster3").text();
        trio().put(1, "/tmp/draft.conf", trio().changed(1, free, ruled));
        assertThat(check("--if-down amcluster2").out()).contains("service:db moves from amcluster2 to amcluster3.");
        var ofDraft = check("--if-down amcluster2 --draft /tmp/draft.conf --json");
        assertThat(ofDraft.status()).as(ofDraft.toString()).isEqualTo(2);

        trio().update(free, ruled);
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(trio().at(1, "setpriv",
                "--reuid=65534", "--regid=65534", "--clear-groups", "quorate", "check", "-t", "10", "--if-down",
                "amcluster2", "--json").out()).as("of the applied draft, without root").isEqualTo(ofDraft.out()));
        var predicted = new TreeMap<String, List<String>>();
        Trio.json(ofDraft.out()).path("services").forEach(one -> predicted.put(one.path("service").asString(),
                one.path("to").valueStream().map(JsonNode::asString).toList()));
        assertThat(predicted).containsEntry("service:db", List.of()).containsEntry("service:app", List.of())
                .containsEntry("service:parts", List.of("amcluster3"));

        trio().blade(2).powerOff();
        Awaitility.await().atMost(Duration.ofSeconds(90)).during(Duration.ofSeconds(1)).untilAsserted(() ->
                assertThat(trio().seen(1).path("services")).hasSize(predicted.size()).allSatisfy(one -> {
                    var nodes = predicted.get(one.path("name").asString());
                    assertThat(one.path("owner").path("name").asString("")).as(one.toString())
                            .isIn(nodes.isEmpty() ? List.of("") : nodes);
                }));
        assertThat(trio().at(3, "quorate", "history").out()).containsSubsequence("order to move db to amcluster2",
                "Update of cluster.conf", "  amcluster2 was lost\n", "amcluster2 is fenced", "parts was down for");
        Polling.await("the failover on the screen", Duration.ofSeconds(60), Duration.ofSeconds(1)).untilAsserted(() ->
                assertThat(trio().at(1, "quorate", "status").out()).contains("amcluster2 is not back after its fencing",
                        "and was fenced.", "quorate node why amcluster2").containsPattern("Latest incident, at \\d"));
        trio().blade(2).powerOn();
        trio().settle();

        var why = Trio.json(trio().at(1, "setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "quorate",
                "node", "why", "amcluster2", "--json").text());
        assertThat(why.path("cause").asString()).as(why.toString()).isEqualTo("power-lost");
        assertThat(why.path("evidence").findValuesAsString("trace")).as("its own record").contains("record-ended");
        assertThat(why.path("outages").findValuesAsString("service")).contains("service:parts");
    }

    @Test
    @Order(19)
    default void aQuestionWithoutAnAnswerGetsOneLine() {
        Map.of("--if-down nobody", "there is no node", "--without-disk", "no quorum disk", "--clean", "is named",
                "--draft /absent", "/absent", "--draft /etc/hosts", "/etc/hosts:1").forEach((arguments, words) -> {
                    var output = check(arguments);
                    assertThat(output.out() + output.err()).startsWith("UNKNOWN: ").contains(words).hasLineCount(1);
                    assertThat(output.status()).isEqualTo(3);
                });
    }
}
