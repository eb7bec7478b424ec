package org.quorate.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.fence.PassedTest;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceName;

class DaemonAnswersTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        n1 has tested at 5, n2 has tested at 3             | [5]
        n1 has tested at 5, n2 has tested at 7             | [7]
        n1 has tested at 5, n2 has tested at 7, n2 offline | [5]
        n1 has tested at 5, alone, check fails             | []
        """)
    void theLatestPassedTestOfAMemberCountsUnlessAnotherHasFailed(String facts, String timesMs) {
        var passed = new Scene(facts).viewOf("n1").evidence().passedTests();

        assertThat(passed.stream().map(PassedTest::atMs).toList()).hasToString(timesMs);
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # instances | replicas | whole | because
          0         | 0        | true  | no service has instances
          1         | 0        | true  | the only instance is the primary
          2         | 1        | true  | both answers know of the replica
          0         | 1        | false | the instances were asked for while the managers were syncing
        """)
    void replicasWithoutInstancesShowThatAnAnswerIsMissing(int instances, int replicas, boolean whole, String because) {
        var db = ServiceName.parse("db");
        var none = DaemonAnswers.Resources.NONE;
        var resources = new DaemonAnswers.Resources(none.services(), none.managers(), false,
                new RgReply.Instances(Collections.nCopies(instances, new Instance(db, 1, "replica", "", ""))));
        var facts = new ServiceFacts(Collections.nCopies(replicas, new ServiceFacts.Replica(db, 1, true, 0)), List.of(),
                List.of(), List.of(), List.of(), List.of(), ServiceFacts.NONE.orders(), List.of(), List.of(),
                List.of());

        assertThat(resources.hasInstancesOf(facts)).as(because).isEqualTo(whole);
    }
}
