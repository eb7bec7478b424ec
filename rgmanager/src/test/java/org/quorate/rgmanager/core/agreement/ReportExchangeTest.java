package org.quorate.rgmanager.core.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.rgmanager.core.attribute.AttributeReport;

class ReportExchangeTest {
    /** The managers of nodes 1 to 3 take part, and each report names the managers that its sender knew. */
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # known to 1 | to 2 and 3 | member | new to it | because
          ''         | 23         | 2      | 1         | node 1 has joined
          ''         | 23         | 1      | 1         | a new member goes by what the others knew
          123        | 23         | 2      | 1         | only node 1 has heard all reports of the epoch before
          123        | 23         | 1      | ''        | node 1 has dealt with its joining in the epoch before
          123        | 123        | 2      | ''        | nobody has joined
        """)
    void eachMemberMeetsANewcomerOnce(String first, String others, int member, String newcomers, String because) {
        var exchange = new ReportExchange(managers("123"),
                new TreeMap<>(Map.of(1, report(first), 2, report(others), 3, report(others))));
        assertThat(exchange.newcomers(member)).as(because).containsExactlyElementsOf(managers(newcomers).keySet());
    }

    private static SortedMap<Integer, Long> managers(String digits) {
        var managers = new TreeMap<Integer, Long>();
        digits.chars().forEach(digit -> managers.put(digit - '0', 1L));
        return managers;
    }

    private static GroupMessage.Report report(String known) {
        return new GroupMessage.Report(known.isEmpty(), managers(known), List.of(), List.of(), List.of(), false, 0, 0,
                List.of(), List.of(), GroupMessage.Report.READINESS, false, AttributeReport.NONE, List.of());
    }
}
