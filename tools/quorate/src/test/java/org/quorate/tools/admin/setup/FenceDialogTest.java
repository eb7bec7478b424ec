package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.AgentMetadata;

class FenceDialogTest implements Terminal {
    private static final ClusterPlan CLUSTER =
            new ClusterPlan("shop", List.of("a", "b"), Optional.empty(), false, Optional.empty());
    private static final String BOARDS = "username=u password=s3c a:ip=1 b:ip=2";

    private static AgentCatalogue agents;

    private final Queue<String> keyboard = new ArrayDeque<>();
    private final List<String> screen = new ArrayList<>();

    @BeforeAll
    static void install(@TempDir Path folder) throws IOException {
        agents = ScriptedAgents.in(folder);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # agent        | the questions: * is required, : is asked for each node
        fence_ipmilan  | username password :ip*
        fence_apc      | ip* username* password :plug*
        fence_apc_snmp | ip* username password community :plug*
        fence_xvm      | :port
        fence_mpath    | devices :key
        fence_reset    | :serial_port*
        fence_absent   | password
        """)
    void asksForWhatTheAgentNeeds(String agent, String questions) {
        assertThat(new AgentParameters(agent, agents.metadataIfInstalled(agent).orElse(AgentMetadata.NONE)).questions())
                .map(one -> (one.perNode() ? ":" : "") + one.name() + (one.required() ? "*" : ""))
                .containsExactly(questions.split(" "));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # typed, with ; for Enter                          | the same as these options | on the screen
        fence_ipmilan;u;s3c;1;2;                           | BOARDS                    | ip of b: 2
        fence_ipmilam;ipmilan;u;s3c;1;2;                   | BOARDS                    | did you mean "fence_ipmilan"
        ipmilan;u;s3c;;1;2;                                | BOARDS                    | fence_ipmilan needs ip
        ipmilan;u;s3c;1\033[D;1;2;                         | BOARDS                    | control character
        ipmilan;u;s3c;1;2;lanplus=1 b:says=on;             | BOARDS lanplus=1 b:says=on | [lanplus=1 b:says=on]
        ipmilan;u;s3c;1;2;lanplsu=1;lanplus = 1;           | BOARDS lanplus=1          | did you mean "lanplus"
        ipmilan;u;s3c;1;2;lanplus=2;c:ip=3;?;              | BOARDS                    | lanplus takes 1 or 0
        ipmilan;x;;1;2;login=u;passwd;s3c;                 | BOARDS                    | password: About it
        ipmilan;u;s3c;1;1;;;;;;2;                          | BOARDS                    | has the same target
        ipmilan;u;wrong;1;2;lanplus=1;;;;s3c;;;            | BOARDS lanplus=1          | password (optional) [(hidden)]
        ipmilan;u;wrong;1;2;lanplus=1;;;-;s3c;;;lanplus=;  | password=s3c a:ip=1 b:ip=2 | ip of a [1]
        apc;p;u;wrong;-;-;identity_file=f;;ipmilan;;s3c;1;2; | BOARDS                  | lacks plug
        apc;p;u;s3c;1;1;b:ip=q; | username=u password=s3c a:ip=p b:ip=q a:plug=1 b:plug=1 | [b:ip=q]
        """)
    void keepsTheAnswersAfterAMistake(String typed, String options, String shown) throws IOException {
        var plan = answer(typed);

        assertThat(CLUSTER.configuration(plan)).asString().isEqualTo(written(
                List.of(plan.devices().getLast().agent()), options.replace("BOARDS", BOARDS)));
        assertThat(String.join("\n", screen)).contains(shown).doesNotContain("s3c", "ipaddr", "action");
        assertThat(keyboard).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"fence_kdump;fence_ipmilan;u;s3c;1;2;", "kdump ipmilan;u;wrong;1;2;;;;s3c;;;"})
    void putsKdumpBeforeTheBoard(String typed) throws IOException {
        assertThat(CLUSTER.configuration(answer(typed))).asString()
                .isEqualTo(written(List.of("fence_kdump", "fence_ipmilan"), BOARDS));
    }

    @Test
    void endsWithoutFencingOrAtTheEndOfTheInput() throws IOException {
        assertThat(answer("ipmilan;u;wrong;1;2;;none")).isEqualTo(FencePlan.NONE);
        assertThatThrownBy(() -> answer("ipmilan;u;wrong;1;2;")).hasMessage("cancelled. Nothing was changed");
    }

    private FencePlan answer(String typed) throws IOException {
        keyboard.addAll(List.of(typed.split(";", -1)));
        return new FenceDialog(this, agents, CLUSTER).ask(plan ->
                "wrong".equals(plan.devices().getLast().shared().get("password")) ? List.of("refused") : List.of());
    }

    private static String written(List<String> used, String options) {
        return new String(CLUSTER.configuration(FencePlan.parse(used, List.of(options.split(" ")), List.of(),
                CLUSTER.nodes(), agents::metadataIfInstalled)), UTF_8);
    }

    @Override
    public void say(String line) {
        screen.add(line);
    }

    @Override
    public Optional<String> read(String prompt, boolean secret) {
        screen.add(prompt + (secret ? "" : keyboard.peek()));
        return Optional.ofNullable(keyboard.poll());
    }
}
