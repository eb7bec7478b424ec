package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Compares what a changing command has said with what the nodes' kernels show before and after it. */
record ChangeJudge(List<String> services, List<Workloads.Active> before, List<Workloads.Active> after,
        boolean sameFile) {
    private static final Pattern PLACE =
            Pattern.compile("(?:moves to|starts(?: again)? on|adopted on) (node\\d(?: or node\\d)*)");

    /**
     * Judges one command.
     *
     * @param report its JSON
     * @param byHand the services of which somebody has started or stopped something, unseen so far
     */
    void judge(JsonNode report, Set<String> byHand) {
        String result = report.path("result").asString();
        if (result.equals("done")) {
            services.stream().filter(service -> !byHand.contains(service))
                    .forEach(service -> asPreviewed(service, report));
        } else if (result.equals("undone")) {
            assertThat(services).as("all that ran runs again").allMatch(service -> byHand.contains(service)
                    || Workloads.ownerOf(service, before).isEmpty() || Workloads.ownerOf(service, after).isPresent());
        } else if (result.equals("predicted") || !report.path("changed").asBoolean()) {
            assertThat(after).as("the nodes after a command that has changed nothing").isEqualTo(before);
            assertThat(sameFile).as("cluster.conf is the same").isTrue();
        }
    }

    private void asPreviewed(String service, JsonNode report) {
        var preview = report.path("services").valueStream()
                .filter(one -> one.path("name").asString().equals("service:" + service)).toList();
        String lines = preview.stream().map(one -> one.path("lines").toString()).collect(Collectors.joining());
        var place = PLACE.matcher(lines);
        var left = Workloads.of(service, after);
        if (preview.stream().noneMatch(one -> one.path("interrupted").asBoolean())) {
            assertThat(left.containsAll(Workloads.of(service, before))).as(service + " is not interrupted").isTrue();
        }
        if (place.find()) {
            assertThat(Workloads.ownerOf(service, after).orElse("no node")).as("the node of " + service)
                    .isIn(List.of(place.group(1).split(" or ", -1)));
        } else if (preview.isEmpty()) {
            assertThat(left).as(service + " is untouched").isEqualTo(Workloads.of(service, before));
        } else if (preview.stream().anyMatch(one -> one.path("stranded").asBoolean())
                || lines.contains("an order keeps it stopped")) {
            assertThat(left).as(service + " has stopped").isEmpty();
        }
    }
}
