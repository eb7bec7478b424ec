package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.access.Role;
import org.quorate.conga.http.TrustedProxies;
import tools.jackson.databind.JsonNode;

/** A planner gets the same answers for a right guess of a secret as for a wrong one. */
class SecretGuessTest {
    private static final String CONF = """
            <cluster name="alpha" config_version="7">
              <clusternodes>
                <clusternode name="n1" nodeid="1"><fence><method name="1"><device name="pdu"/></method></fence>
                </clusternode>
              </clusternodes>
              <fencedevices>
                <fencedevice name="pdu" agent="fence_own" ip="a" passwd="s3cret" pin="s3cret"
                    password_script="/bin/echo s3cret"/>
              </fencedevices>
            </cluster>
            """;
    private static final String AGENT = """
            [ "$1" = -o ] || { echo "Status: ON"; exit 0; }
            echo '<resource-agent name="fence_own"><parameters><parameter name="action"/>
              <parameter name="pin"><shortdesc>Passphrase of the outlet</shortdesc></parameter>
            </parameters><actions><action name="status"/></actions></resource-agent>'
            """;
    private static final String CLUSTER = "/clusters/alpha";
    private static final String DRAFT = CLUSTER + "/draft";
    private static final Pattern RANDOM = Pattern.compile("hidden:[0-9a-f]{12}|(?<=\"(revision|requestId)\":\")\\w+");

    @TempDir
    static Path folder;
    private static TestConsole console;
    private static ApiUser planner;

    @BeforeAll
    static void start() throws Exception {
        console = new TestConsole(folder, CONF, TrustedProxies.NONE);
        console.install("usr/share/quorate/fence/fence_own", AGENT);
        planner = console.user("pat", Role.PLANNER);
        console.admin.call("POST", CLUSTER + "/fence-test", Map.of("device", "pdu")).ok();
    }

    @AfterAll
    static void stop() throws IOException {
        console.close();
    }

    @BeforeEach
    void reset() throws Exception {
        Files.writeString(console.node.clusterConf(), CONF);
        planner.call("DELETE", DRAFT, "").ok();
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        </cluster>       | <!-- passwd="GUESS" --></cluster>        | in a comment
        passwd="[^"]*"   | passwd="GUESS"                           | in its place
        pin="[^"]*"      | pin="GUESS"                              | known from the metadata
        _script="[^"]*"  | _script="/bin/echo GUESS"                | in a command line
        passwd="[^"]*"   | é="x a=" passwd="GUESS"                  | behind misleading quotes
        """)
    void answersDoNotDependOnAGuess(String from, String to, String where) throws Exception {
        assertThat(answers(from, to, "s3cret")).as(where).isEqualTo(answers(from, to, "s3cr3t"));
    }

    /** Also after somebody else has changed the secrets to the right guess. */
    private String answers(String from, String to, String guess) throws Exception {
        var answers = new ArrayList<JsonNode>();
        for (String earlier : List.of("s3cret", "0lder")) {
            Files.writeString(console.node.clusterConf(), CONF.replace("s3cret", earlier));
            var view = planner.call("DELETE", DRAFT, "").ok();
            answers.add(replace(planner, view, from, to.replace("GUESS", guess)));
            answers.add(planner.get(CLUSTER + "/fence-proofs").ok());
            Files.writeString(console.node.clusterConf(), CONF.replace("\"7", "\"8"));
            answers.add(planner.get(DRAFT + "/changes").json());
            answers.add(planner.call("POST", DRAFT + "/rebase", "").json());
        }
        // Numbered, so that equal placeholders still show.
        var seen = new HashMap<String, Integer>();
        return RANDOM.matcher(answers.toString().replace(guess, "GUESS"))
                .replaceAll(found -> "#" + seen.computeIfAbsent(found.group(), _ -> seen.size()));
    }

    private static JsonNode replace(ApiUser user, JsonNode view, String from, String to) throws Exception {
        return user.call("PUT", DRAFT, Map.of("revision", view.get("revision"),
                "text", view.get("text").asString().replaceFirst(from, to))).ok();
    }

    @Test
    void hidesWhatTheAgentDescribesAsSecret() throws Exception {
        assertThat(planner.get(DRAFT).ok().toString()).contains("pin=").doesNotContain("s3cret");
        assertThat(planner.get(CLUSTER + "/forms/fence_own").ok().at("/fields/1/traits/0").asString())
                .isEqualTo("secret");
        assertThat(planner.get(CLUSTER + "/fence-proofs").ok()).hasSize(1);
    }

    @Test
    void typedSecretIsTestedSurvivesUndoAndIsApplied() throws Exception {
        var ann = console.admin;
        var typed = replace(ann, ann.get(DRAFT).ok(), "pin=\"[^\"]*\"", "pin='n&amp;w'");
        assertThat(ann.get(CLUSTER + "/fence-proofs").ok()).isEmpty();
        ann.call("POST", DRAFT + "/fence-test", Map.of("device", "pdu")).ok();
        assertThat(ann.get(CLUSTER + "/fence-proofs").ok()).hasSize(1);
        replace(ann, typed, "pin=\"[^\"]*\"", "");
        var view = ann.call("POST", DRAFT + "/undo", "").ok();
        assertThat(view.toString()).doesNotContain("n&");
        ann.call("POST", DRAFT + "/apply", Map.of("revision", view.get("revision"))).ok();
        assertThat(console.node.clusterConf())
                .hasContent(CONF.replace("\"7", "\"8").replace("pin=\"s3cret\"", "pin='n&amp;w'"));
        assertThat(ann.get(CLUSTER + "/fence-proofs").ok()).hasSize(1);
    }
}
