package org.quorate.tools.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.cloned;
import static org.quorate.tools.pacemaker.CibText.group;
import static org.quorate.tools.pacemaker.CibText.location;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.order;
import static org.quorate.tools.pacemaker.CibText.pairs;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;
import static org.quorate.tools.pacemaker.CibText.rule;
import static org.quorate.tools.pacemaker.CibText.set;
import static org.quorate.tools.pacemaker.CibText.with;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever the import does not read gets a note. */
class UnreadTest {
    /** Has each kind of element that is converted, and nothing that is not. */
    private static final String COMPLETE = CibText.of(
            "<template id='t' class='ocf' provider='test' type='app'>" + parameters("x=1") + "</template>",
            "<primitive id='a' template='t' description='first'>" + meta("resource-stickiness=4|target-role=Started")
                    + "<operations><op id='check' name='monitor' interval='10' timeout='5'/>"
                    + "<op id='begin' name='start' interval='0' timeout='5'/></operations></primitive>",
            group("g", app("b", pairs("utilization", "cpu=1")), app("c")), cloned("all", app("d")),
            primitive("pdu", "stonith:fence_apc", parameters("ip=pdu|pcmk_host_map=n1:1;n2:2;n3:3")))
            .node("n1", pairs("utilization", "cpu=4")).options("placement-strategy=utilization|dc-version=2")
            .constraints(order("tag", "g", "kind='Mandatory'"), with("a", "all"), location("a", "n1", "5"),
                    rule("g", "score='-INFINITY'", "#uname eq n3", "#uname eq n2"),
                    "<rsc_order id='sets'>" + set("sequential='true'", "all", "a") + "</rsc_order>")
            .section("<tags><tag id='tag'><obj_ref id='a'/></tag></tags><rsc_defaults>" + meta("is-managed=true")
                    + "</rsc_defaults><op_defaults>" + meta("timeout=20") + "</op_defaults><fencing-topology>"
                    + "<fencing-level id='level' index='1' target='n1' devices='pdu'/></fencing-topology>")
            .toString();

    /** The start tags within the configuration. */
    private static List<MatchResult> tags() {
        return Pattern.compile("<(?!cib|status)([a-z_-]+)([^<>]*?)(/?)>").matcher(COMPLETE).results().toList();
    }

    private static String replaced(MatchResult tag, String text) {
        return COMPLETE.substring(0, tag.start()) + text + COMPLETE.substring(tag.end());
    }

    @Test
    void whatIsConvertedGetsNoNote() {
        assertThat(Imported.of(COMPLETE).err()).isEmpty();
    }

    @Test
    void reportsAnUnknownAttributeOfAnyElementWithoutItsValue() {
        assertThat(tags()).hasSizeGreaterThan(50).allSatisfy(tag -> assertThat(Imported.of(replaced(tag,
                "<" + tag.group(1) + " novel='hunter2'" + tag.group(2) + tag.group(3) + ">")).err())
                .as(tag.group()).contains("the attribute novel").doesNotContain("hunter2").hasLineCount(1));
    }

    @Test
    void reportsAnUnknownElementInAnyElement() {
        assertThat(tags()).allSatisfy(tag -> assertThat(Imported.of(replaced(tag, "<" + tag.group(1) + tag.group(2)
                + "><novel id='new'/>" + (tag.group(3).isEmpty() ? "" : "</" + tag.group(1) + ">"))).err())
                .as(tag.group()).containsPattern("<novel> new|left out: (new|g-rule)"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            kind='Mandatory'     | kind='Sometimes'        | tag-then-g: $ the attribute kind
            sequential='true'    | sequential='maybe'      | sets: $ the attribute sequential of
            boolean-op='or'      | role='Chief'            | g-rule: $ the attribute role of <rule>
            name='target-role'   | name='multiple-active'  | a: $ multiple-active
            name='is-managed'    | name='novel'            | $ novel
            name='dc-version'    | name='batch-limit'      | $ batch-limit
            name='cpu' value='4' | name='cpu' value='many' | $ cpu
            interval='10'        | interval='10' novel='1' | a: $ the attribute novel of <op> check
            type='fence_apc'>    | type='fence_apc'><utilization id-ref='gone'/> | pdu: $ the attribute id-ref
            type='fence_apc'>    | type='fence_apc'><operations><op id='m'/></operations> | pdu: $ <op> m
            <group id='g'>       | <group id='g'><utilization><rule/></utilization> | g: $ <utilization> with its rule
            """)
    void reportsWhatItDoesNotUnderstand(String before, String after, String note) {
        assertThat(Imported.of(COMPLETE.replace(before, after)).err())
                .contains(note.replace("$", "not read, and so without effect:"));
    }
}
