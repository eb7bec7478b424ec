package org.quorate.rgmanager.core.part;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdentityTest {
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        wwid=1 uuid=a | wwid=1 uuid=b | SAME    | a disk stays the same when it gets a new file system
        wwid=1 uuid=a | wwid=2 uuid=a | OTHER   | a snapshot is another disk
        wwid=1 uuid=a | uuid=a        | SAME    | only keys that both have count
        mac~1 uuid=a  | mac~1 uuid=b  | SAME    | an equal hint is proof
        mac~1 uuid=a  | mac~2 uuid=a  | SAME    | a different hint is none
        mac~1 mac~2   | mac~2         | SAME    | a key may have several values
        mac~1         | mac~2         | UNKNOWN | hints alone tell no objects apart
        wwid=1        | uuid=a        | UNKNOWN | there is nothing to compare
        ''            | uuid=a        | UNKNOWN | the agent has told nothing
        """)
    void theFirstCommonKeyDecides(String one, String other, Identity.Match match, String because) {
        assertThat(new Identity(one).compare(new Identity(other))).as(because).isEqualTo(match);
        assertThat(new Identity(other).compare(new Identity(one))).as(because).isEqualTo(match);
    }

    @Test
    void readsOnlyWellFormedMarksOfItsOwnLine() {
        assertThat(Identity.ofLine("identity: uuid=a  wwid= Key=1 x=\033[2J long=" + "x".repeat(129)))
                .contains(new Identity("uuid=a"));
        assertThat(Identity.ofLine("/dev/sdb is mounted on /identity: uuid=a")).isEmpty();
    }
}
