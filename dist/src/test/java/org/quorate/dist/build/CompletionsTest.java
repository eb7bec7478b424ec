package org.quorate.dist.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.dist.kit.Build;
import org.quorate.dist.site.Output;

@Tag("unit")
class CompletionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ccs_tool   | roll         | rollback
        ccs_tool   | update --dr  | --dry-run
        ccs_tool   | update roll  | ''
        cman_tool  | s            | services status
        dlm_tool   | lockd        | lockdebug lockdump
        fence_tool | l            | leave ls
        clustat    | --j          | --json
        """)
    void bashOffersTheWordsOfTheManual(String program, String typed, String offered) throws IOException {
        String script = Completions.bash(program, Files.readString(Build.HOME.resolve("docs/man/" + program + ".md")))
                + "set -- " + typed + "; COMP_WORDS=($0 $*) COMP_CWORD=$#; _quorate_$0; echo ${COMPREPLY[*]}";
        assertThat(Output.of(Duration.ofSeconds(30), List.of("bash", "-c", script, program)).text()).isEqualTo(offered);
    }
}
