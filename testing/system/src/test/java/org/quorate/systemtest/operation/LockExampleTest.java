package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Page;

/** The Java program of docs/locks.md, compiled and run by that page's commands on a real node. */
@Tag("installed")
class LockExampleTest {
    @TempDir
    private Path folder;

    @Test
    void runsWithEitherJarAndOnlyJacksonBesideIt() throws Exception {
        String program = Pattern.compile("(?s)```java\n(.*?)```")
                .matcher(Files.readString(Build.HOME.resolve("docs/locks.md"))).results().findFirst().orElseThrow()
                .group(1);
        List<Page.Command> commands = Page.of("locks.md").section("Java");
        assertThat(commands).hasSize(2);
        try (var hosts = NamespaceHosts.open(folder)) {
            Host node = hosts.a().with(Host.firstAlone("locks", 1)).withKey();
            node.run("sh", "-c", "ccsd && cman_tool -t 60 -q -w join && dlmd").well();
            for (String jar : List.of("quorate-client.jar", "quorate-common.jar")) {
                Path work = Files.createTempDirectory(folder, "application");
                Files.writeString(work.resolve("UpdateOrder.java"), program);
                for (String file : List.of(jar, "jackson-core.jar", "jackson-dataformat-cbor.jar")) {
                    Files.copy(Build.TREE.resolve("usr/lib/quorate").resolve(file), work.resolve(file));
                }
                for (Page.Command command : commands) {
                    String line = command.line().replace("/usr/lib/quorate/quorate-client.jar", jar);
                    String printed = node.run("sh", "-c", "cd $0 && $1/bin/" + line, work.toString(),
                            System.getProperty("java.home")).well().out();
                    assertThat(printed.lines().toList()).as(line).isEqualTo(command.printed());
                }
            }
        }
    }
}
