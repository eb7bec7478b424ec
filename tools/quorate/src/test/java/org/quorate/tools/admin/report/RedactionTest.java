package org.quorate.tools.admin.report;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedactionTest {
    private final Redaction redaction = new Redaction(text -> text.contains("fence_own") ? Set.of("pin") : Set.of());

    @Test
    void removesWhatAnAgentDescribesAsSecret() {
        byte[] configuration = "<fencedevice agent='fence_own' pin='4711'/>".getBytes(UTF_8);
        redaction.learn(configuration);
        assertThat(redaction.configuration(configuration)).contains("fence_own").doesNotContain("4711");
        assertThat(redaction.text("4711 is wrong, and so is pin=0815".getBytes(UTF_8))).doesNotContain("4711", "0815");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<d passwd='hunter2'/>", "<d snmp_priv_passwd =\n\"hunter2\"/>", "<d community='hunter2'/>",
        "<netfs options='user=a,password=hunter2'/>", "<vm uri='qemu://a:hunter2@b/'/>", "<!-- it is hunter2 -->",
        "<d token='hunter2hunter2'/>", "<d password='hunter2' note='hunter2'/>", "<d é='x y=' passwd='hunter2'/>",
        "<postgres settings=\"ssl_passphrase_command='echo hunter2'\"/>", "<heuristic program='check -a hunter2'/>"})
    void hidesCredentialsInEachEncodingAndKeepsTheRest(String element) {
        for (var charset : List.of(UTF_8, UTF_16)) {
            byte[] file = ("<cluster><totem token='3000'/>" + element + "</cluster>").getBytes(charset);
            redaction.learn(file);
            assertThat(redaction.configuration(file)).contains("token='3000'", "(hidden)").doesNotContain("hunter2");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        changed to "push Hunter2 node01 %p"        | changed to "(hidden)"
        failed: push Hunter2 node01 pg_wal/0001    | failed: push (hidden) node01 pg_wal/0001
        CCSD_OPTS="-x y" PRETTY_NAME="Debian 13"   | CCSD_OPTS=(hidden) PRETTY_NAME="Debian 13"
        """)
    void hidesCommandLinesInLogs(String line, String expected) {
        redaction.learn("<d name='node01' settings=\"archive_command='push Hunter2 node01 %p'\"/>".getBytes(UTF_8));
        assertThat(redaction.text(line.getBytes(UTF_8))).isEqualTo(expected);
    }

    @Test
    void leavesOutAFileThatIsNotWellFormed() {
        assertThat(redaction.configuration("<cluster passwd=hunter2>".getBytes(UTF_8))).startsWith("Left out");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ipmitool -Pr&d-lab failed     | ipmitool -P(hidden) failed
        found r&amp;d-lab             | found (hidden)
        12:01:11 key 1                | 12:01:11 key (hidden)
        AWS_SECRET="a b" token=3000   | AWS_SECRET=(hidden) token=3000
        mount -o password=x failed    | mount -o password=(hidden) failed
        at https://me:x@host/         | at https://me:(hidden)@host/
        """)
    void hidesCredentialsInLogs(String line, String expected) {
        redaction.learn("<d passwd='r&amp;d-lab' key='1'/>".getBytes(UTF_8));
        assertThat(redaction.text(line.getBytes(UTF_8))).isEqualTo(expected);
    }
}
