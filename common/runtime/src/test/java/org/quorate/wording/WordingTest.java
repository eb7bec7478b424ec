package org.quorate.wording;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceResult;

class WordingTest {
    private static final RgReply.Ended REFUSAL = new RgReply.Ended(ServiceResult.FROZEN, 2,
            "it is " + Phrase.FROZEN.mark() + "; run " + Phrase.RESUME.mark("service:frozen $1 {0}"));

    @Test
    void eachReaderGetsItsOwnWordsAndNamesStay() {
        assertThat(Wording.ofProgram("clusvcadm").text(REFUSAL.why()))
                .isEqualTo("it is frozen; run clusvcadm -U service:frozen $1 {0}");
        assertThat(Wording.ofProgram("quorate").text(REFUSAL.why()))
                .isEqualTo("it is paused; run quorate service resume frozen $1 {0}");
    }

    @Test
    void noMarkOutlastsACutAtAnyPlace() {
        for (int length = 0; length < REFUSAL.why().length(); length++) {
            assertThat(Wording.RHCS.text(REFUSAL.why().substring(0, length) + "...; " + Phrase.DRAINED.mark()))
                    .matches("[ -~]*").endsWith("...; in maintenance");
        }
    }

    @Test
    void aPhraseOfALaterReleaseIsShownByItsName() {
        assertThat(Wording.RHCS.text(Phrase.START.mark("web").replace("START", "WAKE_UP"))).isEqualTo("wake up web");
    }

    @Test
    void onlyAMarkCountsAsAnOrder() {
        assertThat(Phrase.beginsWithOrder(Phrase.START.mark("web") + ", or a change")).isTrue();
        assertThat(Phrase.beginsWithOrder("clusvcadm -e web")).isFalse();
        assertThat(Phrase.beginsWithOrder(Phrase.WHY.mark("web"))).isFalse();
    }
}
