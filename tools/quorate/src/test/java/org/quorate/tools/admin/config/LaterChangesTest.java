package org.quorate.tools.admin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.protocol.ccs.Change;

class LaterChangesTest {
    private static Element root(int version, String inside) {
        return ClusterFile.parse(("<cluster name='c' config_version='" + version + "'>" + inside + "</cluster>")
                .getBytes(StandardCharsets.UTF_8)).root().orElseThrow();
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # version 2    | the copy             | of | own   | refused | version 1 is <a/><b/>
        <a/><b/><c/>   | <a x="1"/><b/>       | 1  | false | true    | an addition is undone
        <a/>           | <a x="1"/><b/>       | 1  | false | true    | a removal is undone
        <a x="2"/><b/> | <a x="1"/><b/>       | 1  | false | true    | both set one value
        <b/><a/>       | <a x="1"/><b/>       | 1  | false | true    | a new order is undone
        <a>t</a><b/>   | <a x="1"/><b/>       | 1  | false | true    | a text is undone
        <a x="2"/><b/> | <a x="2"/><b y="1"/> | 1  | false | false   | the copy has the change too
        <a/> <b/>      | <a/>                 | 1  | false | false   | no setting has changed
        <a/><b/><c/>   | <a/>                 | 1  | true  | false   | the change came from this file
        <a/><b/><c/>   | <a/>                 | 2  | false | false   | the copy is fresh
        <a/><b/>       | <a/>                 | 9  | false | true    | its version is unknown
        """)
    void aCopyMustNotUndoTheChangeOfAnother(String second, String copy, long of, boolean own, boolean refused,
            String because) throws IOException {
        var roots = List.of(root(1, "<a/><b/>"), root(2, second));
        var history = Stream.of(1, 2).map(version -> new Change(version, "", 0, 0, "", "", "")).toList();

        assertThat(new LaterChanges(history, version -> roots.get(version - 1)).undoneBy(root(1, copy), of,
                _ -> own, ClusterConfig.despiteErrors(roots.getLast())).isPresent()).as(because).isEqualTo(refused);
    }
}
