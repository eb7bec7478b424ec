package org.quorate.config.xml;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** cluster.conf as it comes from web pages, word processors and Chinese keyboards. */
class TypedInputTest {
    private static final String CLEAN = """
            \s<?xml version="1.0" ?>\s
            <!-- it's a <shop> -->\s
            <cluster name="shop" config_version = '1' >\s
              <rm>\s
                <service name="数据库" depend="a>b" />\s
              </rm >\s
            </cluster>\s
            """;

    @ParameterizedTest
    @ValueSource(strings = {"\u00A0", "\u3000"})
    void pastedBlanksReadLikeSpaces(String blank) {
        for (String mark : new String[] {"", "\uFEFF"}) {
            assertThat(parse(mark + CLEAN.replace(" ", blank))).isEqualTo(parse(CLEAN));
        }
        assertThat(parse(CLEAN).root()).isPresent();
    }

    @Test
    void aWellFormedFileKeepsItsBytes() {
        String text = "<?xml-model \u00A0?><!--\u00A0--><c a='\u00A0'>\u00A0<![CDATA[<a\u00A0>]]><b/>\u3000</c>";
        // The bytes of these names are those of a no-break space in UTF-8.
        for (byte[] file : new byte[][] {text.getBytes(UTF_8), "<\uC2A0/>".getBytes(UTF_16),
            "<?xml version='1.0' encoding='GBK'?><\u807D/>".getBytes(Charset.forName("GBK"))}) {
            assertThat(XmlDeclaration.movedToStart(file)).isEqualTo(file);
            assertThat(ClusterFile.parse(file).root()).isPresent();
        }
    }

    private static ClusterFile parse(String text) {
        return ClusterFile.parse(text.getBytes(UTF_8));
    }
}
