package org.quorate.conga.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
    private final SecretMask mask = new SecretMask();

    @ParameterizedTest
    @ValueSource(strings = {"<a passwd='S3'/>", "<a password\n=\n\"S3'$1\\\"/>", "<!-- <a community='S3'/> -->",
        "<!-- a=' --><a snmp_priv_passwd='S3'/>", "<a options='user=u,password=S3'/>", "<a key='S3&amp;'/>",
        "<a url='https://u:S3@host'/>", "<a token='S3456789012'/>", "<a api_token='S3'/>",
        "<a hexadecimal_kg='S3'/>", "<a options='p&#97;ssword=S3'/>"})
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

    @Test
    void noTypingInTheEditorUncoversASecret() {
        var random = new Random(1);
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
