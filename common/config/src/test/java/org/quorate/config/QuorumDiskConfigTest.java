package org.quorate.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.network.ArbiterAddress;

class QuorumDiskConfigTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # token | attributes                             | tko   | tko_up | master_wait | heuristic: interval  | tko
          10000 | ''                                     | 4     | 2      | 3           | 1                    | 3
          30000 | ''                                     | 14    | 4      | 7           | 2                    | 6
          30000 | interval="2" tko="8"                   | 8     | 2      | 4           | 2                    | 7
          99000 | interval="3" tko="20" master_wait="1"  | 20    | 6      | 7           | 5                    | 11
          10000 | interval="0" tko="many"                | 4     | 2      | 3           | 1                    | 3
          10000 | tko="2147483647" tko_up="2147483647"   | 10000 | 10000  | 10000       | 5                    | 1999
        """)
    void derivesTimingFromTheToken(int token, String attributes, int tko, int up, int wait, int every, int misses) {
        var disk = QuorumDiskConfig.of(read("<totem token='" + token + "'/><quorumd label='q' " + attributes
                + "><heuristic program='t' score='4'/></quorumd>")).orElseThrow();
        assertThat(disk.timing()).isEqualTo(new QuorumDiskConfig.Timing(disk.timing().interval(), tko, up, 2, wait));
        assertThat(disk.heuristics().getFirst().interval()).hasSeconds(every);
        assertThat(disk.heuristics().getFirst().tko()).isEqualTo(misses);
        assertThat(disk.minScore()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <quorumd label="q"/>                                       | 1 | 3
        <quorumd device="/dev/q" votes="3"/>                       | 3 | 5
        <quorumd arbiter="third"/>                                 | 1 | 3
        <quorumd votes="3"/>                                       | 0 | 2
        <quorumd label="q"/><cman two_node="1" expected_votes="1"/> | 0 | 1
        """)
    void expectsTheVotesOfTheDisk(String sections, int votes, int expected) {
        var config = read(sections);
        assertThat(QuorumDiskConfig.of(config).map(QuorumDiskConfig::votes).orElse(0)).isEqualTo(votes);
        assertThat(config.cman().expectedVotes()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        label="q"                                 | true
        arbiter="third"                           | false
        arbiter="third" reboot="1" allow_kill="1" | true
        """)
    void losingAnArbiterEndsNoNodeByDefault(String attributes, boolean ends) {
        var reactions = QuorumDiskConfig.of(read("<quorumd " + attributes + "/>")).orElseThrow().reactions();
        assertThat(reactions.reboot()).isEqualTo(ends);
        assertThat(reactions.allowKill()).isEqualTo(ends);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # written          | read
        third.example.org  | third.example.org 5420
        ' 10.0.0.3:6000 '  | 10.0.0.3 6000
        [fd00::3]          | fd00::3 5420
        [fd00::3]:65535    | fd00::3 65535
        fd00::3            | ''
        third:0            | ''
        third:65536        | ''
        third:             | ''
        one,two            | ''
        -oProxy            | ''
        tcp://third        | ''
        """)
    void readsTheAddressOfAnArbiter(String written, String read) {
        var address = ArbiterAddress.parse(written);
        assertThat(address.map(one -> one.host() + " " + one.port()).orElse("")).isEqualTo(read);
        assertThat(address.map(ArbiterAddress::toString).flatMap(ArbiterAddress::parse)).isEqualTo(address);
    }

    private static ClusterConfig read(String sections) {
        return ClusterConfig.read(("<cluster name='c' config_version='1'>" + sections + "<clusternodes>"
                + "<clusternode name='a' nodeid='1'/><clusternode name='b' nodeid='2'/></clusternodes></cluster>")
                .getBytes(UTF_8)).config().orElseThrow();
    }
}
