package org.quorate.rgmanager.core.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.GroupMessage.Report;
import org.quorate.rgmanager.core.attribute.AttributeReport;
import org.quorate.wire.Cbor;

class ReportCollectionTest {
    private record Sent(int from, GroupMessage.Reporting message) {}

    /** A digit is the version of a manager's only record. After a star, the manager begins with its whole report. */
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # managers | messages after the first ones | because
          5 5 5 5  | ''                         | all have the same records
          5 5 5 0  | 1 Supplement, 4 Supplement | one of each kind sends its records
          4 5 6 5  | 1 Supplement, 2 Supplement, 3 Supplement | an epoch has ended in the middle of some writes
          5 5 6* 5 | 1 Report, 2 Report, 4 Report | one whole report needs all
          7        | ''                         | a manager alone needs nothing
        """)
    void allHaveEveryReportAtTheSamePlaceInTheOrder(String managers, String later, String because) throws Exception {
        var words = managers.split(" ");
        var joinings = new TreeMap<Integer, Long>();
        IntStream.rangeClosed(1, words.length).forEach(node -> joinings.put(node, 1L));
        var collections = new TreeMap<Integer, ReportCollection>();
        var order = new ArrayList<Sent>();
        for (int node : joinings.keySet()) {
            var one = new ReportCollection(node, joinings, report(node, words[node - 1].charAt(0) - '0'));
            collections.put(node, one);
            order.add(overTheWire(node, words[node - 1].endsWith("*") ? one.report() : one.summary()));
        }

        for (int next = 0; next < order.size(); next++) {
            assertThat(collections.values()).noneMatch(ReportCollection::isComplete)
                    .allMatch(one -> !one.missing().isEmpty());
            for (int node : collections.keySet()) {
                for (var answer : collections.get(node).hear(order.get(next).from(), order.get(next).message())) {
                    order.add(overTheWire(node, answer));
                }
            }
        }

        assertThat(order.stream().skip(words.length)
                .map(sent -> sent.from() + " " + sent.message().getClass().getSimpleName())
                .collect(Collectors.joining(", "))).as(because).isEqualTo(later);
        int newest = Stream.of(words).mapToInt(word -> word.charAt(0) - '0').max().orElseThrow();
        assertThat(collections.values()).allSatisfy(one -> {
            var records = new ReplicatedRecords(_ -> 0, _ -> { });
            one.reports().conclude(records, _ -> false, _ -> false, false);
            assertThat(records.all()).isEqualTo(report(1, newest).records());
            assertThat(one.reports().busy()).hasSize(words.length);
        });
    }

    private static Sent overTheWire(int from, GroupMessage message) throws Exception {
        return new Sent(from, (GroupMessage.Reporting) Cbor.read(Cbor.write(message), message.getClass()));
    }

    private static Report report(int node, int version) {
        var record = new VersionedRecord(ServiceRecord.unwritten(new ServiceName("service:web")), version, 0);
        return new Report(false, new TreeMap<>(), version == 0 ? List.of() : List.of(record), List.of(),
                List.of(new ServiceName("service:of" + node)), false, 0, 0, List.of(), List.of(), Report.READINESS,
                false, AttributeReport.NONE, List.of());
    }
}
