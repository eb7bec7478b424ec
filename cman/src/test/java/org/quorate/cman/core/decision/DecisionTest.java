package org.quorate.cman.core.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cman.core.voting.Notation.holder;
import static org.quorate.cman.core.voting.Notation.names;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.quorum.Admission;
import org.quorate.cman.core.quorum.RejectedPeer;
import org.quorate.cman.core.voting.Holder;

/** Rules 5 to 7. {@link Exchange} explains the columns. */
class DecisionTest {

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # file  | members | records                 | victims | because
          1110  | a* b*   | 1:1110:abc              | c       | nobody is warm
          1110  | a* b*   | 2:1110:ab               | c       | also a node that was fenced, as it may have taken over
          11110 | a!      | 2:11110:ab              | bcd     | an override leaves nobody out
          110   | a!      | 1:1110:abc              | bc      | nor a node that is gone from cluster.conf
          11110 | a!      | 1:1110:abc              | bcd     | nor one that is only in cluster.conf
        """)
    void takeoverHasAllOtherNodesAsVictims(String file, String members, String records, String victims,
            String because) {
        var agreed = new Exchange(file, members, records).decide();

        assertThat(agreed.record()).isEmpty();
        assertThat(names(agreed.takeover().victims().stream().map(Holder::name))).as(because).isEqualTo(victims);
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # members | b is off by | ms ago | c is off | forms | because
          a!      | agent       | 100    | true     | true  | all are off
          a!      | agent       | 100    | false    | false | one may still run
          a!      | agent       | 6000   | true     | false | one may have been switched on again
          a!      | override    | 6000   | true     | true  | an administrator vouches that it stays off
        """)
    void takeoverEndsWhenAllAreOffTogether(String members, String how, long age, boolean otherIsOff, boolean forms,
            String because) {
        var begun = new Exchange("1110", members, "1:1110:abc").decide().takeover();
        var exchange = new Exchange("1110", members, "1:1110:abc").during(begun)
                .off(begun.victims().getFirst(), how, age);
        if (otherIsOff) {
            exchange.off(begun.victims().getLast(), "agent", 0);
        }

        var record = exchange.decide().record();

        assertThat(record.isPresent()).as(because).isEqualTo(forms);
        assertThat(record.stream().flatMap(one -> one.victims().stream())).isEmpty();
    }

    @Test
    void fencingBeforeATakeoverDoesNotCountForIt() {
        var agreed = new Exchange("1110", "a* b*", "1:1110:abc").off(holder('c', 1), "agent", 0).decide();

        assertThat(agreed.record()).isEmpty();
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # members | records               | off since | left  | victims | because
          a b     | 1:1110:abc            |           | false | c       | a member is absent
          a b     | 2:1110:ab:c           |           | false | c       | a victim is carried over
          a b     | 2:1110:ab ?3:1110:abc |           | false | c       | it may have got locks in an attempt
          a b     | 2:1110:ab:c           | 1         | false | -       | it is fenced
          a b     | 3:1110:abc            | 1         | false | c       | it has returned since that fencing
          a b     | 1:1110:abc            |           | true  | -       | it has left cleanly
          a b c*  | 2:1110:ab:c           |           | false | -       | it is back without state
        """)
    void victimStaysUntilItsLocksAreKnownToBeUnused(String members, String records, Long offSince, boolean left,
            String victims, String because) {
        var exchange = new Exchange("1110", members, records);
        if (offSince != null) {
            exchange.off(holder('c', offSince), "agent", 0);
        }
        if (left) {
            exchange.left('c', false);
        }

        var record = exchange.decide().record().orElseThrow();

        assertThat(names(record.victims().stream().map(Holder::name))).as(because).isEqualTo(victims);
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # members   | records                  | exit | because
          a+ b+ c+  | 1:1110:abc               | -    | no record has formed without any of them
          a+ b+ c+  | 1:1110:abc; 2:1110:bc:a  | a    | its locks may have been given away
          a b+ c+   | 1:1110:abc; 2:1110:bc:a  | -    | it has no state
          a+ b+ c+  | 1:1110:abc ?2:1110:bc:a  | -    | an attempt gives no locks away
          a+^ b+ c+ | 1:1110:abc               | a    | the smaller side of a takeover
          a+^ b+$   | 1:1110:abc               | a    | the side without services
          a+^$ b+   | 1:1110:abc               | b    | whichever side that is
          a+^# b+$  | 1:1110:abc               | b    | but not a side that has begun to fence the other
          a+^$ b+^# | 1:1110:abc               | a    | even if both have taken over
          a+^# b+#$ | 1:1110:abc               | a    | if both have begun at once, the services decide
          a+# b+^## | 1:1110:abc               | a    | otherwise the earlier one goes on
          a+^# b+$= | 1:1110:abc               | a    | as they do beside a node of 0.6.0
        """)
    void nodeWithStateGoesOnOnlyAsAMemberOfTheNewestRecord(String members, String records, String exit,
            String because) {
        var survivors = ReturningNodes.of(new Exchange("1110", members, records).reports());

        assertThat(names(survivors.mustDie().stream().map(NodeReport::name))).as(because).isEqualTo(exit);
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # members  | records   | stay | the first refusal         | because
          a b c*<  | 1:1110:ab | ab   | 0.2.0 is too old for this | the cluster has left an old node behind
          a b c*<< | 1:1110:ab | ab   | 0.1.0 is too old for this | or one that is older still
          a* c*<   | 1:1110:ab | a    | 0.2.0 is too old for this | all start again after a power cut
          a b c+<  | 1:1110:ab | ab   | 0.2.0 is too old for this | members under a record outrank its locks
          a* c+<   | 1:1110:ab | -    | c runs release 0.2.0      | a node that starts does not
          a! c<    | 1:1110:ab | -    | c runs release 0.2.0      | nor does one without quorum
          a b c<   | -         | -    | c runs release 0.2.0      | no record shows that an upgrade is over
          a b c<<  | -         | -    | c runs release 0.1.0      | the same beside the first release
          a b? c*< | 1:1110:ab | ab   | 0.2.0 is too old for this | 0.6.0 refuses that release too
          a b c+~  | 1:1110:ab | ab   | 0.3.0 is too old for this | members under a record outrank 0.3.0
          a* c+~   | 1:1110:ac | -    | c runs release 0.3.0      | a node that has skipped a release stays out
          a* c*~   | 1:1110:ac | -    | c runs release 0.3.0      | also at a cold start
          a* c*~   | 2:1110:ab; 1:1110:abc | a | 0.3.0 is too old | unless it has a later record
          a b? c*~ | 1:1110:ab | ab   | 0.3.0 is too old for this | 0.6.0 refuses 0.3.0 as this release does
          a b c+&  | 1:1110:ab | ab   | 0.5.0 is too old for this | members under a record outrank 0.5.0
          a* c+&   | 1:1110:ac | -    | c runs release 0.5.0      | a node that has skipped 0.6.0 stays out
          a b? c*& | 1:1110:ab | -    | c runs release 0.5.0      | 0.6.0 admits 0.5.0
          a c?     | 1:1110:ac | ac   |                           | the last release is a neighbour
        """)
    void clusterSpansOneRelease(String members, String records, String stay, String refusal, String because) {
        var admission = Admission.of(new Exchange("1110", members, records).reports());

        assertThat(names(admission.admitted().stream().map(NodeReport::name))).as(because).isEqualTo(stay);
        assertThat(admission.refused().values().stream().limit(1).map(RejectedPeer::why))
                .hasSize(refusal == null ? 0 : 1).allSatisfy(why -> assertThat(why).contains(refusal));
    }
}
