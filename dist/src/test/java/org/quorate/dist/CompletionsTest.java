package org.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.testing.SourceTree;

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
    void bashOffersTheWordsOfTheManual(String program, String typed, String offered) throws Exception {
        String script = Completions.bash(program, Files.readString(SourceTree.at("docs/man/" + program + ".md")))
                + "set -- " + typed + "; COMP_WORDS=($0 $*) COMP_CWORD=$#; _quorate_$0; echo ${COMPREPLY[*]}";
        Process bash = new ProcessBuilder("bash", "-c", script, program).redirectErrorStream(true).start();

        assertThat(bash.inputReader().readAllAsString().strip()).isEqualTo(offered);
        assertThat(bash.waitFor()).isZero();
    }
}
