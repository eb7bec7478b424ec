package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verdicts on the text of init scripts. In the tables, NL is the end of a line. */
class StatusActionTest {
    private static final String SCRIPT = """
            #!/bin/bash
            # Tomcat's start, stop and status.
            %s
            case "$1" in
              start) : "/opt/tomcat/bin/startup.sh;;" ;;
              'stop' | restart)
                : catalina.sh $1
                ;;
              %s
            esac
            %s
            """;

    @ParameterizedTest(name = "{3}: {0} {1} {2}")
    @CsvSource(delimiter = '¦', quoteCharacter = '~', emptyValue = "", textBlock = """
        # before the case          ¦ the last branch                            ¦ after it     ¦ verdict
          ~~                       ¦ *) echo "Usage: $0 {start|stop}"; exit 1;; ¦ exit 0       ¦ REFUSED
          ~~                       ¦ *) echo $"$0 {start|status}" >&2 NL exit 2 ¦ ~~           ¦ REFUSED
          ~~                       ¦ *) echo "$(basename $0): $1?"; exit 3 ;;   ¦ ~~           ¦ REFUSED
          RETVAL=0                 ¦ *) RETVAL=2 ;;                             ¦ exit $RETVAL ¦ REFUSED
          status=0 # status)       ¦ help | *) exit 1 ;;                        ¦ ~~           ¦ REFUSED
          false && . /etc/profile  ¦ *) exit 1 ;;                               ¦ ~~           ¦ REFUSED
          ~~                       ¦ *) echo "Usage: $0 start|stop" ;;          ¦ exit 0       ¦ IGNORED
          ~~                       ¦ ~~                                         ¦ ~~           ¦ IGNORED
          ~~                       ¦ *) echo no ;;                              ¦ exit $?      ¦ IGNORED
          ~~                       ¦ *) exit 0 ;;                               ¦ exit 1       ¦ IGNORED
          usage() { exit 0; }      ¦ *) usage; exit 1 ;;                        ¦ ~~           ¦ IGNORED
          ~~                       ¦ status) pidof java ;; *) exit 1            ¦ ~~           ¦ POSSIBLE
          ~~                       ¦ (monitor|"status") : ;; *) exit 1          ¦ ~~           ¦ POSSIBLE
          ~~                       ¦ stat*) : ;; *) exit 1                      ¦ ~~           ¦ POSSIBLE
          ~~                       ¦ [Ss]tatus) : ;; *) exit 1                  ¦ ~~           ¦ POSSIBLE
          ask=status               ¦ "$ask") : ;; *) exit 1                     ¦ ~~           ¦ POSSIBLE
          ~~                       ¦ reload) : ;& status) : ;; *) exit 1        ¦ ~~           ¦ POSSIBLE
          ~~                       ¦ *) exec /etc/init.d/other "$@" ;;          ¦ exit 1       ¦ POSSIBLE
          ~~                       ¦ *) pidof java ;;                           ¦ ~~           ¦ POSSIBLE
          ~~                       ¦ *) echo $1 | nc -U /run/s && exit; exit 1  ¦ ~~           ¦ POSSIBLE
          ~~                       ¦ *) case $1 in status) exit;; esac; exit 1  ¦ ~~           ¦ POSSIBLE
          ~~                       ¦ ~~                                         ¦ pidof java   ¦ POSSIBLE
          [ "$1" = status ] && exit ¦ *) exit 1 ;;                              ¦ ~~           ¦ POSSIBLE
          asked="do $1 now"        ¦ *) exit 1 ;;                               ¦ ~~           ¦ POSSIBLE
          for word; do $word; done ¦ *) exit 1 ;;                               ¦ ~~           ¦ POSSIBLE
          trap 'exit 0' EXIT       ¦ *) exit 1 ;;                               ¦ ~~           ¦ POSSIBLE
          . /lib/lsb/init-functions ¦ *) exit 1 ;;                              ¦ ~~           ¦ POSSIBLE
          true && source "$lib"    ¦ *) exit 1 ;;                               ¦ ~~           ¦ POSSIBLE
          cat > inner <<END        ¦ *) exit 1 ;;                               ¦ END          ¦ POSSIBLE
          main() {                 ¦ *) exit 1 ;;                               ¦ } NL check   ¦ POSSIBLE
        """)
    void judgesAScriptByItsText(String before, String branch, String after, StatusAction verdict, @TempDir Path folder)
            throws IOException, InterruptedException {
        Path script = Files.writeString(folder.resolve("job"),
                SCRIPT.formatted(before, branch, after).replace(" NL ", "\n"));

        assertThat(StatusAction.of(script)).isEqualTo(verdict);
        if (verdict == StatusAction.REFUSED) {
            assertThat(new ProcessBuilder("bash", script.toString(), "status").start().waitFor())
                    .as("the shell agrees").isBetween(1, 3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "#!/bin/sh\nexec sleep 1\n", "#!/bin/sh\ncase $1 in start) ;; stop) ;; *) exit 1",
        "#!/bin/sh\ncase $1 in -v) ;; *) exit 1 ;; esac\n",
        "#!/usr/bin/python3\ncase $1 in start) ;; stop) ;; *) exit 1 ;; esac\n"})
    void otherFormsMayHaveTheAction(String script) {
        assertThat(StatusAction.of(script)).isEqualTo(StatusAction.POSSIBLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\n", "\"", "\\\"", "'", ";", "$(", "`basename ", "for a "})
    @Timeout(20)
    void readsALargeScriptQuickly(String part) {
        String filling = part.repeat(20_000 / part.length());
        assertThat(StatusAction.of(SCRIPT.formatted(filling, "status) echo \"" + filling + "\"", filling)))
                .isEqualTo(StatusAction.POSSIBLE);
    }

    @Test
    void aFolderIsNoScript(@TempDir Path folder) {
        assertThat(StatusAction.of(folder)).isEqualTo(StatusAction.POSSIBLE);
    }
}
