package org.quorate.conga.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.http.ApiException;

class EditTest {
    @Test
    void nodesComeAndGoWithTheirVotes() {
        var text = new ConfigText("<cluster name='c' config_version='1'><cman expected_votes='9'/></cluster>");
        for (String node : List.of("a", "b", "c")) {
            text = new Edit("add-node", List.of(), node, Map.of(), List.of()).applyTo(text);
        }
        assertThat(text.text()).doesNotContain("two_node", "expected_votes");

        text = new Edit("remove-node", List.of(), "a", Map.of(), List.of()).applyTo(text);
        assertThat(text.nodes()).map(node -> node.attribute("nodeid", "")).containsExactly("2", "3");
        assertThat(text.text()).contains("two_node=\"1\" expected_votes=\"1\"");
    }

    private static final ConfigText TEXT = new ConfigText("<c><a  x='1'/><!-- k --><b><i/></b></c>");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        set    | 0 | '<& | <c><a  x='&apos;&lt;&amp;'/><!-- k --><b><i/></b></c>
        set    | 0 | ``  | <c><a/><!-- k --><b><i/></b></c>
        remove | 1 | ``  | <c><a  x='1'/><!-- k --></c>
        up     | 1 | ``  | <c><b><i/></b><!-- k --><a  x='1'/></c>
        """)
    void changesOnlyItsElement(String op, int index, String value, String expected) {
        assertThat(new Edit(op, List.of(index), "", Map.of("x", value), List.of()).applyTo(TEXT).text())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"up, 0, a", "set, 2, a", "set, 0, a b", "add, 0, a>", "copy, 0, a", "move, 0, a"})
    void refusesWhatItCannotDo(String op, int index, String name) {
        assertThatThrownBy(() -> new Edit(op, List.of(index), name, Map.of(name, "1"), List.of()).applyTo(TEXT))
                .isInstanceOf(ApiException.class);
    }

    /** A tilde is a line end; each digit of a path is an index. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1  | 0  | <c>~ <b>~  <!--k-->~  <i/>~ </b>~ <a/>~</c>
        0  | 2  | <c>~ <b>~  <!--k-->~  <i/>~ </b>~ <a/>~</c>
        0  | 0  | <c>~ <a/>~ <b>~  <!--k-->~  <i/>~ </b>~</c>
        1  | 2  | <c>~ <a/>~ <b>~  <!--k-->~  <i/>~ </b>~</c>
        1  | 00 | <c>~ <a>~  <b>~   <!--k-->~   <i/>~  </b>~ </a>~</c>
        10 | 1  | <c>~ <a/>~ <i/>~ <b>~  <!--k-->~ </b>~</c>
        """)
    void movesAnElementWithItsContent(String from, String to, String expected) {
        for (String end : List.of("\n", "\r\n")) {
            var text = new ConfigText("<c>~ <a/>~ <b>~  <!--k-->~  <i/>~ </b>~</c>".replace("~", end));
            assertThat(move(from, to).applyTo(text).text()).isEqualTo(expected.replace("~", end));
        }
    }

    @Test
    void movesWithinALineButNotIntoItself() {
        assertThat(move("0", "10").applyTo(TEXT).text()).isEqualTo("<c><!-- k --><b><a  x='1'/><i/></b></c>");
        assertThatThrownBy(() -> move("1", "100").applyTo(TEXT)).hasMessageContaining("outside the element");
    }

    private static Edit move(String from, String to) {
        return new Edit("move", from.chars().mapToObj(Character::getNumericValue).toList(), "", Map.of(),
                to.chars().mapToObj(Character::getNumericValue).toList());
    }
}
