package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Releases;
import org.quorate.tools.admin.Quorate;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Scripts and playbooks of the last release can call today's {@code quorate} and Ansible role. */
@Tag("system")
@Tag("api")
class UsageTest {
    private static final String ROLE = "ansible/roles/quorate";

    @Test
    void quorateTakesTheCommandLinesOfTheLastRelease() throws Exception {
        var before = usageOf(Releases.tree(Releases.LAST));

        assertThat(before.offered()).contains("quorate service ban --for takes 1 arguments");
        assertThat(before.brokenBy(Usage.of(Quorate.commandLine()))).isEmpty();
    }

    @Test
    void roleTakesTheVariablesOfTheLastRelease(@TempDir Path folder) throws Exception {
        var before = role(ReleasedFiles.extract(Releases.LAST, ROLE, folder), "", "");

        assertThat(before.offered()).contains("quorate_node_id has type: int");
        assertThat(before.brokenBy(role(Build.HOME.resolve(ROLE), "", ""))).isEmpty();
    }

    @ParameterizedTest(name = "{0} becomes {1}")
    @CsvSource(delimiter = '|', textBlock = """
        -a     | -a -b   |
        -a!    | -a      |
        1      | 1 0..1  |
        -a     | -a sub  |
        -a -b  | -a      | no longer: x -b takes 0
        -a     | -a=     | no longer: x -a takes 0
        -a     | -a -b!  | x now requires -b
        0..1   | 1       | no longer: x takes 0
        -a sub | -a      | no longer: x sub
        -a     | -a exit | no longer: x exits with 2
        """)
    void commandMayOnlyGrow(String before, String after, String expected) {
        assertBreaks(command(before).brokenBy(command(after)), expected);
    }

    @ParameterizedTest(name = "{0} becomes {1}")
    @CsvSource(delimiter = '|', textBlock = """
        '    options:'   | '    options:\\n      quorate_new:'                          |
        required: true   | required: false                                             |
        '    options:'   | '    options:\\n      quorate_new:\\n        required: true' | now requires quorate_new
        quorate_node_id: | quorate_id:                                                 | quorate_node_id has
        type: dict       | type: list                                                  | has type: dict
        two_node: false  | two_node: true                                              | defaults to false
        """)
    void roleMayOnlyGrow(String old, String text, String expected) throws IOException {
        var today = Build.HOME.resolve(ROLE);

        assertBreaks(role(today, "", "").brokenBy(role(today, old, text.translateEscapes())), expected);
    }

    private static void assertBreaks(List<String> breaks, String expected) {
        if (expected == null) {
            assertThat(breaks).isEmpty();
        } else {
            assertThat(breaks).isNotEmpty().allMatch(line -> line.contains(expected));
        }
    }

    /** An option with ! is required, and one with = takes a value. A number or range is a parameter. */
    private static Usage command(String words) {
        var spec = CommandSpec.create().name("x");
        for (String word : words.split(" ")) {
            switch (word) {
                case "sub" -> spec.addSubcommand(word,
                        CommandSpec.create().addOption(OptionSpec.builder("-r").required(true).build()));
                case "exit" -> spec.exitCodeOnInvalidInput(64);
                case "1", "0..1" -> spec.addPositional(PositionalParamSpec.builder().type(String.class).arity(word)
                        .index(Integer.toString(spec.positionalParameters().size())).build());
                default -> spec.addOption(OptionSpec.builder(word.substring(0, 2)).required(word.endsWith("!"))
                        .arity(word.endsWith("=") ? "1" : "0").build());
            }
        }
        return Usage.of(new CommandLine(spec));
    }

    /** The role with one text replaced by another. */
    private static Usage role(Path role, String old, String text) throws IOException {
        return Usage.ofRole(Files.readString(role.resolve("meta/argument_specs.yml")).replace(old, text),
                Files.readString(role.resolve("defaults/main.yml")).replace(old, text));
    }

    /** Loads the command of that tree with today's Picocli, so that its model can be read here. */
    private static Usage usageOf(Path tree) throws Exception {
        var picocli = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                return name.startsWith("picocli.") ? CommandLine.class.getClassLoader().loadClass(name)
                        : super.findClass(name);
            }
        };
        var tools = new Library(tree.resolve("usr/lib/quorate/quorate-tools.jar"), Library.jarsOf(tree));
        try (var loader = new URLClassLoader(tools.urls(), picocli)) {
            var command = loader.loadClass(Quorate.class.getName());
            return Usage.of((CommandLine) command.getMethod("commandLine").invoke(null));
        }
    }
}
