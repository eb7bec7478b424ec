package org.quorate.tools.admin.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.WrongInput;

class SectionWordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        totem token=16000                 | <totem token="16000"/>
        quorumd tko=8 totem token=15000   | <quorumd label="q" tko="8"/>
        quorumd tko= totem token=         | <quorumd label="q"/><fencedevices>
        fencedevice:pdu power_timeout=90  | <fencedevice name="pdu" power_timeout="90"/>
        notify mail=root                  | <notify mail="root"/>
        notify mail=a notify class=node   | <notify mail="a" class="node"/>
        notify mail=root notify mail=     | </rm>
        fencedevice:pud power_timeout=90  | did you mean "pdu"?
        passwd=secret                     | the first word must be a section
        rm disabled=1                     | 'quorate config edit' changes the others
        totem quorumd tko=8               | give KEY=VALUE after totem
        """)
    void editsTheNamedSectionsOrSaysWhatIsWrong(String words, String expected) {
        String result;
        try {
            var draft = new Draft("""
                    <cluster><quorumd label="q" tko="4"/><fencedevices><fencedevice name="pdu"/></fencedevices>
                    </cluster>""".getBytes(UTF_8));
            for (var section : SectionWords.parse(List.of(words.split(" ")))) {
                draft = section.edit(draft);
            }
            result = new String(draft.bytes(), UTF_8);
        } catch (WrongInput wrong) {
            result = wrong.getMessage();
        }
        assertThat(result).contains(expected).doesNotContain("secret", "<totem/>", "<notify/>");
    }

    @Test
    void doesNotChooseAmongSeveralRecipients() throws WrongInput {
        var draft = new Draft("<cluster><rm><notify mail='a'/><notify mail='b'/></rm></cluster>".getBytes(UTF_8));
        var words = SectionWords.parse(List.of("notify", "mail=c")).getFirst();

        assertThatThrownBy(() -> words.edit(draft)).isInstanceOf(WrongInput.class).hasMessageContaining("several");
    }
}
