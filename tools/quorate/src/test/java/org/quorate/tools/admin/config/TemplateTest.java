package org.quorate.tools.admin.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.ClusterConfig;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.WrongInput;

class TemplateTest {
    private static final long NOW = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
    private static final String FILE = """
            <cluster name="c" config_version="1">
              <clusternodes><clusternode name="n1" nodeid="1"/></clusternodes>
            </cluster>
            """;
    private static final String ACCEPTED = "  <accepted_warning kind=\"k\" until=\"2031-01-01T00:00:00Z\"/>\n";

    private static String applied(String template, String active) throws WrongInput {
        var config = ClusterConfig.despiteErrors(new Draft(active.getBytes(UTF_8)).names().root());
        return new String(new Template("file", template.getBytes(UTF_8)).over(config, NOW).bytes(), UTF_8);
    }

    @Test
    void drainedNodesAndAcceptedWarningsStay() throws WrongInput {
        String active = FILE.replace("nodeid=\"1\"", "nodeid=\"1\" maintenance=\"1\"")
                .replace("</cluster>", ACCEPTED + "</cluster>");

        assertThat(applied(FILE, active)).isEqualTo(active);
        assertThat(applied(FILE, active.replace("2031", "2029"))).doesNotContain("accepted_warning");
    }

    @Test
    void aStoppedResourceStaysUnlessTheFileStartsIt() throws WrongInput {
        String file = FILE.replace("</cluster>", "<rm><service name=\"a\"><fs name=\"b\"/></service></rm></cluster>");
        String active = file.replace("\"b\"", "\"b\" __stopped=\"1\"");

        assertThat(applied(file, active)).isEqualTo(active);
        assertThat(applied(active.replace("__stopped=\"1", "__stopped=\"0"), active)).contains("__stopped=\"0\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "ISO-8859-1"})
    void aCopyIsAppliedWithoutItsMark(String encoding) throws WrongInput {
        byte[] file = ("<?xml version='1.0' encoding='" + encoding + "'?><!-- ä -->" + FILE)
                .getBytes(Charset.forName(encoding));
        var copy = new Template("file", CopyMark.add(CopyMark.add(file, 7), 1));

        assertThat(copy.draft().bytes()).isEqualTo(file);
        assertThat(copy.copiedVersion(file, 1)).contains(1L);
        assertThat(copy.copiedVersion(copy.bytes(), 2)).contains(1L);
        assertThat(copy.copiedVersion(copy.bytes(), 1)).as("ccs_tool has stored the mark").isEmpty();
    }

    @Test
    void placeholdersOfAnOutlineAreRefusedButSuchNamesAreNot() throws WrongInput {
        var active = ClusterConfig.despiteErrors(new Draft(FILE.getBytes(UTF_8)).names().root());
        String pasted = FILE.replace("</cluster>", "<rm><vm name='v' path='hidden-1'/></rm></cluster>");

        assertThatThrownBy(() -> new Template("file", pasted.getBytes(UTF_8)).requireRealValues(active))
                .hasMessageStartingWith("file:3: hidden-1 is a placeholder");
        new Template("file", pasted.replace("n1", "hidden-1").getBytes(UTF_8)).requireRealValues(active);
    }

    @ParameterizedTest
    @CsvSource({"1, '', true", "2, '', true", "3, '', true", "1, <service name=\"web\"/>, false"})
    void anOldCopyRemovesNoServiceUnasked(int version, String services, boolean objects) throws WrongInput {
        String form = FILE.replace("config_version=\"1", "config_version=\"%d")
                .replace("</cluster>", "<rm>%s</rm></cluster>");
        var active = ClusterConfig.despiteErrors(
                new Draft(form.formatted(2, "<service name='web'/>").getBytes(UTF_8)).names().root());

        var why = new Template("file", form.formatted(version, services).getBytes(UTF_8)).removalByOldCopy(active);

        assertThat(why.orElse("")).matches(objects ? "file may be an old copy, and would remove service:web;.*" : "");
    }

    @Test
    void theFileCanEndAMaintenance() throws WrongInput {
        String file = FILE.replace("nodeid=\"1\"", "nodeid=\"1\" maintenance=\"0\"");

        assertThat(applied(file, file.replace("maintenance=\"0\"", "maintenance=\"1\""))).isEqualTo(file);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<cluster", "<cluster name=c/>"})
    void aBrokenFileIsOneLineWithItsName(String text) {
        assertThatThrownBy(() -> applied(text, FILE)).isInstanceOf(WrongInput.class).hasMessageMatching("file:.*");
    }
}
