package org.quorate.tools.pacemaker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;
import static org.quorate.tools.pacemaker.CibText.set;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.xml.ClusterFile;

/** The files that the command accepts, and its one line for those that it does not. */
class InputTest {
    private static final String CIB = CibText.of(app("a--b-", parameters("text=Grüße"))).toString();

    private static String refusal(byte[] input, String... arguments) {
        var result = Imported.run(Imported.NO_AGENTS, input, arguments);
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).hasLineCount(1).startsWith("ccs_tool: ");
        return result.err();
    }

    private static String refusal(Object cib) {
        return refusal(cib.toString().getBytes(UTF_8), "-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsByteOrderMarksAndWindowsLineEnds(String encoding) {
        byte[] bytes = ("\ufeff" + CIB.replace("\n", "\r\n")).getBytes(Charset.forName(encoding));
        assertThat(Imported.run(Imported.NO_AGENTS, bytes, "-")).isEqualTo(Imported.of(CIB));
    }

    @Test
    void readsTheConfigurationSectionAlone() {
        byte[] bytes = CIB.replace("<cib>", "").replace("<status/></cib>", "").getBytes(UTF_8);
        assertThat(Imported.run(Imported.NO_AGENTS, bytes, "-")).isEqualTo(Imported.of(CIB));
    }

    @Test
    void anIdCannotEndACommentOrALine() {
        byte[] cib = CibText.of(primitive("x--&gt;&lt;vm/>&#10;&#x9b;", "upstart:a")).toString().getBytes(UTF_8);
        var result = Imported.run(Imported.NO_AGENTS, cib, "-");
        assertThat(result.elements("vm")).isEmpty();
        assertThat(result.kinds("x--><vm/>??")).containsExactly("left out");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                        | the file is empty
            node 1: n1                                                | :1: not a CIB: it is not well-formed XML
            <cluster name='x'/>                                       | its root element is <cluster>
            <cib><status/></cib>                                      | it has no <configuration>
            <configuration><appender/></configuration>                | it has no <resources>
            <cib><configuration>                                      | not well-formed XML
            <cib><!-- a -- b --></cib>                                | a comment contains --
            <!DOCTYPE cib [<!ENTITY e SYSTEM 'secret'>]><cib>&e;</cib> | it has a DOCTYPE
            <cib a='hunter2&hunter2;'/>                               | not well-formed XML
            <cib a='x' hunter2='' hunter2=''/>                        | not well-formed XML
            """)
    void refusesWhatIsNoCib(String text, String message) {
        assertThat(refusal(text)).contains("(standard input)", "not a CIB", message).doesNotContain("hunter2");
    }

    @Test
    void refusesWhatIsOverASizeLimit() {
        assertThat(refusal(new byte[ClusterFile.LARGEST + 1], "-")).contains("over the size limit of 16 MiB");
        assertThat(refusal("<cib>".repeat(200))).contains("over the size limit");
        assertThat(refusal(new CibText(257))).contains("more than 256 nodes");
    }

    @Test
    void refusesASmallFileThatStandsForAHugeOne() {
        String[] ids = IntStream.range(0, 1000).mapToObj(i -> "r" + i).toArray(String[]::new);
        String all = set("sequential='false'", ids);
        assertThat(refusal(CibText.of(Stream.of(ids).map(CibText::app).toArray(String[]::new))
                .constraints("<rsc_order id='o'>" + all + all + "</rsc_order>"))).contains("size limit once");
    }

    @Test
    void refusesAPatternThatWouldNeverFinish() {
        assertThat(refusal(CibText.of(app("a".repeat(100)))
                .constraints("<rsc_location id='l' rsc-pattern='(.*a){20}b' node='n1' score='1'/>")))
                .contains("size limit once");
    }

    @Test
    void namesTheFileThatCannotBeRead(@TempDir Path folder) throws IOException {
        byte[] cib = CIB.getBytes(UTF_8);
        Path corosync = folder.resolve("corosync.conf");
        assertThat(refusal(cib, folder.toString())).contains(folder + ": cannot read: Is a directory");
        assertThat(refusal(cib, "-", corosync.toString())).contains(corosync + ": cannot read: No such file");
        Files.writeString(corosync, "totem {\n  version: 2\n");
        assertThat(refusal(cib, "-", corosync.toString())).contains(corosync + ":2: not a corosync.conf: the section");
        Files.writeString(corosync, CIB);
        assertThat(refusal(cib, "-", corosync.toString())).contains(corosync + ":1: not a corosync.conf");
        Files.writeString(corosync, "totem {\n  cluster_name: häfen\n}\n", Charset.forName("ISO-8859-1"));
        assertThat(refusal(cib, "-", corosync.toString())).contains(corosync + ": it is not UTF-8; save it as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b c", "- -", "--force a"})
    void refusesWrongArguments(String line) {
        assertThat(refusal(new byte[0], line.isEmpty() ? new String[0] : line.split(" "))).contains("usage: ");
    }
}
