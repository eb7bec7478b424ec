package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview.Hazard;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** The previews of orders to db while web is paused. All run on n1, and app depends on db. */
class PausedDependentsTest extends OrderCases {
    PausedDependentsTest() {
        super(false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # web's attributes             | order    | node | remark           | risk
        depend='db'                    | DISABLE  | ''   |                  | without service:db
        depend='db'                    | RESTART  | ''   | while service:db |
        depend='db'                    | RELOCATE | n2   | while service:db |
        depend='db'                    | BAN      | n1   | while service:db |
        depend='db'                    | FREEZE   | ''   |                  |
        depend='app'                   | DISABLE  | ''   |                  | without service:app
        depend='db' depend_mode='soft' | DISABLE  | ''   |                  |
        with='db'                      | DISABLE  | ''   |                  | without service:db
        with='db'                      | RELOCATE | n2   |                  | on n1 without service:db
        autostart='1'                  | DISABLE  | ''   |                  |
        """)
    void aPausedServiceIsNamedIfWhatItNeedsStops(String attributes, Plan.Action order, String node, String remark,
            String risk) {
        start("""
                <service name='db' domain='first'><script name='db'/></service>
                <service name='app' domain='first' depend='service:db'><script name='app'/></service>
                <service name='web' domain='first' %s><script name='web'/></service>"""
                .formatted(attributes.replace("depend='", "depend='service:")));
        cluster.act(ServiceRequest.FREEZE, "web", 0);

        var preview = cluster.preview(Optional.empty(), List.of(new Plan.Step(order, "service:db", node)), Map.of());

        assertNamesWeb(preview.remarks(), remark);
        assertNamesWeb(preview.hazards().stream().filter(one -> one.kind() == Hazard.Kind.PAUSED_DEPENDENT)
                .map(Hazard::text).toList(), risk);
    }

    private static void assertNamesWeb(List<String> lines, String words) {
        assertThat(lines).hasSize(words == null ? 0 : 1)
                .allMatch(line -> line.startsWith("service:web is frozen, and would keep running " + words));
    }
}
