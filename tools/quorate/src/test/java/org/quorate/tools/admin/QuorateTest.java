package org.quorate.tools.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.health.ProblemKind;
import org.quorate.wording.Phrase;
import org.quorate.wording.Wording;
import picocli.CommandLine;

class QuorateTest {
    @Test
    void everyAdvisedCommandExists() {
        var advised = Stream.of(OtherVerbs.TABLE.lines().map(line -> line.split(": ", 2)[0]),
                Stream.of(ProblemKind.values()).map(kind -> String.join(" ", kind.ofCluster("a", "b", "c").command())),
                Stream.of(ProblemKind.values())
                        .flatMap(kind -> kind.ofCluster("a", "b", "c").markedRemedy().parts().stream())
                        .filter(part -> part.command() && part.text().startsWith("quorate "))
                        .map(part -> part.text().split(" ", 2)[1].replaceFirst("--if-down$", "--if-down a")),
                Stream.of(Phrase.values()).map(phrase -> Wording.QUORATE.text(phrase.mark("a", "b")))
                        .filter(text -> text.startsWith("quorate ")).map(text -> text.split(" ", 2)[1]));
        var quorate = Quorate.commandLine();

        assertThat(advised.flatMap(some -> some).filter(line -> !line.isEmpty())).allSatisfy(line ->
                assertThat(quorate.parseArgs((line + " --help").split(" ")).asCommandLineList())
                        .allMatch(command -> command.getUnmatchedArguments().isEmpty())
                        .last().matches(command -> command.getSubcommands().isEmpty()));
    }

    @Test
    void theOverviewHasEveryCommandOnceAndExamplesThatParse() {
        var quorate = Quorate.commandLine();

        assertThat(Overview.GROUPS.stream().flatMap(group -> group.commands().stream()))
                .containsExactlyInAnyOrderElementsOf(quorate.getSubcommands().keySet().stream().filter(name ->
                        !quorate.getSubcommands().get(name).getCommandSpec().usageMessage().hidden()).toList());
        assertThat(Overview.GROUPS.stream().flatMap(group -> group.examples().stream())).allSatisfy(line ->
                assertThat(quorate.parseArgs(line.split(" ")).asCommandLineList().getLast().getSubcommands())
                        .isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''               | 2 | Look at the cluster:
        help             | 0 | Look at the cluster:
        --help           | 0 | $ quorate node drain node2
        help service     | 0 | Commands:
        help service add | 0 | systemd unit=nginx.service
        help node patch  | 0 | Usage: quorate node patch
        """)
    void printsTheHelp(String line, int status, String text) {
        var out = new StringWriter();
        var words = line.isEmpty() ? List.<String>of() : List.of(line.split(" "));

        assertThat(Quorate.commandLine(words).setOut(new PrintWriter(out)).execute(words.toArray(String[]::new)))
                .isEqualTo(status);
        assertThat(out.toString()).contains(text);
    }

    @Test
    void theWordsOfACommandGiveItTheHelpThatItHasAmongAll() {
        assertThat(withAllBelow(Quorate.commandLine())).hasSizeGreaterThan(60).allSatisfy(command -> {
            var words = List.of((command.getCommandSpec().qualifiedName() + " --help").split(" "));
            var typed = words.subList(1, words.size());

            assertThat(Quorate.commandLine(typed).parseArgs(typed.toArray(String[]::new)).asCommandLineList().getLast()
                    .getUsageMessage()).isEqualTo(command.getUsageMessage());
        });
    }

    @Test
    void onlyTheCommandThatRunsIsRead() {
        assertThat(withAllBelow(Quorate.commandLine(List.of("service", "move", "stop"))))
                .map(CommandLine::getCommandName).containsExactly("quorate", "service", "move");
    }

    private static Stream<CommandLine> withAllBelow(CommandLine command) {
        return Stream.concat(Stream.of(command),
                command.getSubcommands().values().stream().flatMap(QuorateTest::withAllBelow));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        frobnicate                                      | frobnicate
        setup shop                                      | NODE
        setup shop a a                                  | a is given twice
        setup shop a;b                                  | is not a host name
        setup a-name-that-is-far-too-long a             | a-name-that-is-far-too-long
        setup shop a -o ip=1                            | need --fence-agent
        setup shop a -a none -o ip=1                    | takes no options
        setup shop a -a fence_x -o hunter2              | option 1 is not
        setup shop a -a fence_x -o b:password=hunter2   | b is not a node
        setup shop a -a fence_x -o ip=1 -o ip=2         | ip is given twice
        setup shop a -a fence_x -o name=x               | not a parameter
        setup s m.invalid n.invalid -a fence_x -o ip=1  | has the same target as device
        setup shop a -a fence_x -p /dev/null            | cannot read a password
        setup shop a -t 0                               | at least 1 second
        node standby a                                  | no command "standby"; did you mean 'quorate node drain'?
        resource cleanup web                            | did you mean 'quorate service clear'?
        cluster node add a                              | no command "cluster"; did you mean 'quorate node add'?
        stonith update pdu password=hunter2             | did you mean 'quorate fence set'?
        fence set pdu password hunter2                  | is not KEY=VALUE
        service add web ip --before x --after y         | either --before or --after
        agents systemd:nginx                            | write "systemd unit=nginx"
        agents lsb:job                                  | write "script file=/etc/init.d/job"
        stauts                                          | did you mean "status"?
        service stpo web                                | did you mean "stop"?
        node drain a --dryrun                           | did you mean "--dry-run"?
        node patch apt-get -q upgrade                   | put '--' before the command to run
        node patch apt-get -y upgrade                   | the command follows '--'
        service                                         | name one of its commands: accept-disk, add,
        help servcie                                    | did you mean "service"?
        service ban web a --for soon                    | '--for' takes a time
        service set web password hunter2                | is not KEY=VALUE
        stop --all a                                    | either --all or nodes
        history --since yesterday                       | --since takes a time
        config apply /nonexistent                       | cannot read /nonexistent
        report ../a                                     | is not a host name
        """)
    void wrongUsageIsOneLineWithoutPasswords(String line, String message) {
        var err = new StringWriter();
        var words = line.replaceAll("(?<= )a\\b(?!-)", "127.0.0.1").replaceAll("(?<= )b\\b", "127.0.0.2").split(" ");
        assertThat(Quorate.commandLine(List.of(words)).setErr(new PrintWriter(err)).execute(words)).isEqualTo(2);
        assertThat(err.toString().replace("127.0.0.1", "a").replace("127.0.0.2", "b"))
                .hasLineCount(1).contains(message).doesNotContain("hunter2");
    }
}
