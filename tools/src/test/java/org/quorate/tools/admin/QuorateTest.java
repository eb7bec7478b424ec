package org.quorate.tools.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorateTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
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
        setup shop a b -a fence_x -o ip=1               | cannot tell a from another node
        setup shop a -a fence_x -p /dev/null            | cannot read a password
        setup shop a -t 0                               | at least 1 second
        stauts                                          | did you mean "status"?
        service stpo web                                | did you mean "stop"?
        node drain a --dryrun                           | did you mean "--dry-run"?
        service                                         | subcommand
        service ban web a --for soon                    | '--for' takes a time
        service set web password hunter2                | is not KEY=VALUE
        stop --all a                                    | either --all or nodes
        history --since yesterday                       | --since takes a time
        config apply /nonexistent                       | cannot read /nonexistent
        report ../a                                     | is not a host name
        """)
    void wrongUsageIsOneLineWithoutPasswords(String line, String message) {
        var err = new StringWriter();
        var command = Quorate.commandLine().setErr(new PrintWriter(err));
        assertThat(command.execute(line.replaceAll("(?<= )a\\b(?!-)", "127.0.0.1")
                .replaceAll("(?<= )b\\b", "127.0.0.2").split(" "))).isEqualTo(2);
        assertThat(err.toString().replace("127.0.0.1", "a").replace("127.0.0.2", "b"))
                .hasLineCount(1).contains(message).doesNotContain("hunter2");
    }
}
