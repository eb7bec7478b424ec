package org.quorate.conga.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    private final SecretMask mask = new SecretMask();

    @ParameterizedTest
    @ValueSource(strings = {"<a passwd='S3'/>", "<a password\n=\n\"S3'$1\\\"/>", "<!-- <a community='S3'/> -->",
        "<!-- a=' --><a snmp_priv_passwd='S3'/>", "<a options='user=u,password=S3'/>", "<a key='S3&amp;'/>",
        "<a url='https://u:S3@host'/>", "<a token='S3456789012'/>", "<a api_token='S3'/>",
        "<a hexadecimal_kg='S3'/>", "<a options='p&#97;ssword=S3'/>", "<a program='check -a S3'/>",
        "<postgres settings=\"jit=off; ssl_passphrase_command='echo S3'\"/>", "<ocf anything='run\nS3'/>"})
    void hidesASecretAndRestoresItExactly(String text) {
        var config = new ConfigText(text);
        assertThat(mask.hide(config).text()).doesNotContain("S3");
        assertThat(mask.restore(mask.hide(config), mask.secretsOf(config))).isEqualTo(config);
    }

    @Test
    void leavesOtherValues() {
        var config = new ConfigText("<a token='3000' passwd_script='/x' keyfile='/y' passwd=''/>");
        assertThat(mask.hide(config)).isEqualTo(config);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # draft                                          | keeps the secret
        <netfs name='a' options=KEPT/>                   | true
        <netfs name='b' options=KEPT/>                   | false
        <netfs name='a' options="password=S3"/>          | false
        <netfs name='a' é="x y=" options="password=S3"/> | false
        """)
    void comparesOnlySecretsThatStayedInTheirPlace(String draft, boolean keeps) {
        var active = new ConfigText("<netfs name='a' options=\"password=S3\"/>");
        String placeholder = '"' + mask.hide(active).root().attribute("options", "") + '"';
        var sealed = mask.seal(new ConfigText(draft.replace("KEPT", placeholder))).text();
        assertThat(mask.comparable(sealed, active).text().contains("S3")).isEqualTo(keeps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        service:S3 is new                                | service:S3 is new
        db:a restarts: passwd changes from S3 to x       | db:a restarts: passwd (hidden)
        db:a restarts: pin (4711) was removed            | db:a restarts: pin (hidden)
        fs:a restarts: options is new: ro,password=other | fs:a restarts: options is new: ro,(hidden)
        service:passwd is new                            | service:passwd is new
        """)
    void endsAPredictionAtTheNameOfASecret(String line, String shown) {
        var active = new ConfigText("<cluster><rm><db name='a' passwd='S3'/></rm></cluster>");
        assertThat(mask.with(List.of("pin")).truncator(List.of(active)).apply(line)).isEqualTo(shown);
    }

    @Test
    void scrubsOneSettingFromAMessage() {
        var stored = new ConfigText("<postgres settings=\"jit=off; ssl_passphrase_command='echo S3'\"/>");
        assertThat(mask.scrubber(stored).apply("jit=off: command \"echo S3\" failed"))
                .isEqualTo("jit=off: command \"(hidden)\" failed");
    }

    @Test
    void leavesTheTokenTimeoutBesideADeviceWithAToken() {
        assertThat(mask.with(List.of("token")).hide(new ConfigText("<totem token='3000'/><a token='S3'/>")).text())
                .contains("3000").doesNotContain("S3");
    }

    @Test
    void noTypingInTheEditorUncoversASecret() {
        var random = new Random(FIRST_SEED + 1);
        var original = new ConfigText("<a b='c' passwd=\"S3'\"/><d key='S3\"'/>");
        for (int round = 0; round < 3000; round++) {
            var text = original;
            for (int key = 0; key < 8; key++) {
                var shown = new StringBuilder(mask.hide(text).text());
                assertThat(shown).doesNotContain("S3");
                int at = random.nextInt(shown.length());
                shown.replace(at, at + random.nextInt(3),
                        List.of("'", "\"", "<", "", " x='", " x=\"").get(random.nextInt(6)));
                var sealed = mask.seal(new ConfigText(shown.toString())).text();
                assertThat(mask.hide(sealed)).as("nothing typed is left to compare").isEqualTo(sealed);
                text = mask.restore(sealed, mask.secretsOf(original));
            }
        }
    }
}
