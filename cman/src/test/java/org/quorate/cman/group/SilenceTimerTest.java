package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A token timeout of 100, with a heartbeat each 10 and a look each 5. */
class SilenceTimerTest {
    /**
     * Each sign takes 10. A dot ends with a heartbeat, a dash has none, and "d" has none from anybody. This node
     * stands still in "p". The member joins at "j", and "m" is a further message that takes no time.
     */
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        .......              | 10 | false | regular heartbeats
        ..-------....        | 80 | false | a pause of the member
        ..-dddddd....        | 80 | true  | this node heard nobody
        ..--dd---....        | 80 | false | this node heard nobody for a small part of it
        ..ppppppp....        | 10 | false | a pause of this node
        ..--ppppp....        | 20 | false | a pause of this node within a short silence
        ..----------....     | 10 | false | a failure, and a late return
        ..-------.m--------- | 0  | false | two last messages before the end
        -------....          | 10 | false | the first heartbeat after a start
        ..---j----....       | 10 | false | a node that was heard before it joined
        """)
    void countsOnlyWhatAMemberHasSurvived(String course, long longest, boolean own, String because) {
        var timer = new SilenceTimer(0);
        var survived = new ArrayList<SilenceTimer.Ended>();
        long now = 0;
        long heard = 0;
        for (char sign : course.toCharArray()) {
            if (sign == 'j') {
                timer.joined();
            } else if (sign != 'p' && sign != 'm') {
                timer.look(now + 4, 10, sign == 'd');
                timer.look(now + 9, 10, sign == 'd');
            }
            now += sign == 'm' ? 0 : 10;
            if (sign == '.' || sign == 'm') {
                timer.end(now, 10, 15, now - heard >= 100).ifPresent(survived::add);
                heard = now;
            }
        }
        var found = survived.stream().filter(one -> longest > 0 || one.nanos() > 10)
                .max(Comparator.comparingLong(SilenceTimer.Ended::nanos)).orElse(new SilenceTimer.Ended(0, false));

        assertThat(found.nanos()).as(because).isBetween(longest, longest + 5);
        assertThat(found.own()).as(because).isEqualTo(own);
    }
}
