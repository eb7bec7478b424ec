package org.quorate.conga.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectChangeTest {

    private static final ConfigText BASE = new ConfigText("""
            <cluster name="c" config_version="1">
              <rm>
                <service name="a"><!-- why --><ip address="1"/></service>
                <vm name="b"/>
              </rm>
            </cluster>
            """);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        address="1"           | address="2"              | changed service:a
        name="c"              | name="d" alias="e"       | changed cluster:d
        ' *<service.*\\n'     | ''                       | removed service:a
        '(?s) *<rm>.*</rm>.'  | ''                       | removed rm
        <vm                   | <vm name="b"/><vm        | added vm:b
        name="b"              | name="x"                 | added vm:x, removed vm:b
        """)
    void revertingEachChangeRestoresTheText(String pattern, String replacement, String expected) {
        var text = new ConfigText(BASE.text().replaceAll(pattern, replacement));
        var changes = ObjectChange.between(BASE, text);
        assertThat(changes).map(one -> one.kind() + " " + one.object()).containsExactly(expected.split(", "));
        for (var change : changes) {
            text = ObjectChange.revert(change.path(), BASE, text);
        }
        assertThat(text).isEqualTo(BASE);
    }

    @Test
    void newVersionAloneIsNoChange() {
        assertThat(ObjectChange.between(BASE, BASE.withVersion(2))).isEmpty();
    }
}
