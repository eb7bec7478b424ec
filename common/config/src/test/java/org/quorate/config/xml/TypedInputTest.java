package org.quorate.config.xml;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    /** Nodes compare the digest of these bytes, also with a node of another release. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # encoding | the file; ~ is a line end, _ a no-break space, ^ a byte order mark | repaired
          UTF-8    | ^~_<?xml_version="1.0"?><c_a="_"/>_      | ^<?xml version="1.0"?>~ <c a="_"/>\\s
          UTF-8    | <?xml_version="1.0"_encoding="GBK"?><c/> | <?xml version="1.0" encoding="GBK"?><c/>
          GBK      | ~<?xml version="1.0" encoding="GBK"?><聽/> | <?xml version="1.0" encoding="GBK"?>~<聽/>
          UTF-16LE | ^~<?xml version="1.0"?><c/>              | ^<?xml version="1.0"?>~<c/>
        """)
    void aRepairGivesTheSameBytesInEachRelease(Charset charset, String file, String repaired) {
        assertThat(XmlDeclaration.movedToStart(spelled(file).getBytes(charset)))
                .isEqualTo(spelled(repaired).getBytes(charset));
    }

    private static String spelled(String row) {
        return row.replace('~', '\n').replace('_', '\u00A0').replace('^', '\uFEFF').translateEscapes();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GBK", "gb2312", "CP936", "GB18030"})
    void readsEachNameOfAChineseEncoding(String name) {
        String text = "<?xml version='1.0' encoding='" + name + "'?><c name='数据库'/>";
        var root = ClusterFile.parse(text.getBytes(Charset.forName(name))).root().orElseThrow();
        assertThat(root.attribute("name")).contains("数据库");
    }

    @Test
    void aSlipInTheDeclarationIsNamedToo() {
        assertThat(parse("<?xml version=“1.0”?><c/>").problems().getFirst().what()).contains("typographic quote");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # second line of a file        | column | message
          <d passwd="change&me"/>      | 18     | a value contains &; write &amp; instead
          <d passwd="&amp;&#9;&me;"/>  | 21     | a value contains &; write &amp; instead
          <d name=“a”/>                | 9      | “ is a typographic quote; write " instead
          <d name="a”/>                | 11     | ” is a typographic quote; write " instead
          <d name="a” port="1"/>       | 11     | ” is a typographic quote; write " instead
          <d name＝"a"/>                | 8      | ＝ is a full-width character; write = instead
          <d name="a"／>                | 12     | ／ is a full-width character; write / instead
          <d name="a" \u200Bport="1"/> | 13     | \\u200b is an invisible character; delete it, or type a space
          <!--- use --force -->        | 11     | a comment contains --; write - - or = instead
        """)
    void aSlipIsNamedWithItsPlaceAndRemedy(String line, int column, String message) {
        assertThat(parse("<cluster>\n" + line + "\n</cluster>").problems()).extracting(Problem::toString)
                .containsExactly("cluster.conf:2:" + column + ": error: not well-formed XML: " + message
                        + " [xml-syntax]");
    }

    @Test
    void anEarlierFaultIsNotHiddenByASlip() {
        assertThat(parse("<cluster></rm>\n<d a='&'/>").problems().getFirst().what()).contains("close tag");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # attributes                 | warning
          name="web "                | name of d begins or ends with a space
          autostart=" 0"             | autostart of d begins or ends with a space
          port="1\u00A0"             | port of d contains the invisible character U+00A0
          domain="A\u200BB"          | domain of d contains the invisible character U+200B
          name="a\uFFFD"             | name of d contains U+FFFD, the remains of text in another encoding
          name="a&#10;b"             | name of d contains the invisible character U+000A
          ipaddr="pdu” login=”fence" | ipaddr of d contains =”, so it may include the next attribute
          name="“数据 库”" options=""   |
        """)
    void aSuspiciousValueGetsAWarning(String attributes, String warning) {
        var file = parse("<d " + attributes + "/>");
        assertThat(file.root()).isPresent();
        assertThat(file.problems()).noneMatch(Problem::isError).extracting(Problem::what)
                .isEqualTo(warning == null ? List.of() : List.of(warning));
    }

    private static ClusterFile parse(String text) {
        return ClusterFile.parse(text.getBytes(UTF_8));
    }
}
