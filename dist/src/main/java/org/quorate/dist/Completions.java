package org.quorate.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates shell completion from the manual pages, for the commands that parse their options like getopt. A command
 * that already has a bash completion keeps it. zsh gets a wrapper around the bash completion of each command.
 *
 * <p>{@code Completions MANUAL-DIRECTORY INSTALLED-TREE}
 */
public final class Completions {
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[A-Za-z2][\\w-]*");
    /** The terms that a list item defines, such as {@code * `set xpath value`, `unset xpath`}. */
    private static final Pattern TERMS = Pattern.compile("(?m)(?:^\\* |\\.\\s+(?=`-))(`[^`]+`(?:,\\s+`[^`]+`)*)");
    private static final Pattern VERB = Pattern.compile("(?<![\\w\\]])`([a-z][a-z_]+)[ `]");

    private static final String BASH = """
            # Generated from %1$s(8).
            _quorate_%1$s() {
                local word=${COMP_WORDS[COMP_CWORD]} choices='%2$s' earlier
                for earlier in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
                    [[ " $choices " != *" $earlier "* ]] || choices=
                done
                [[ $word != -* ]] || choices='%3$s'
                COMPREPLY=($(compgen -W "$choices" -- "$word"))
            }
            complete -o default -F _quorate_%1$s %1$s
            """;

    private static final String ZSH = """
            #compdef %s
            # Generated. Asks the command's bash completion, so that both shells offer the same words.
            local -a found=(${(f)"$(bash -c '
                . "/usr/share/bash-completion/completions/$0" || exit
                COMP_WORDS=("$0" "$@") COMP_CWORD=$# COMP_LINE="$0 $*"
                [[ $(complete -p "$0") =~ -F\\ ([^ ]+) ]] && "${BASH_REMATCH[1]}" "$0" "${!#}" "${COMP_WORDS[$#-1]}"
                printf "%%s\\n" "${COMPREPLY[@]}"' $service "${(@)words[2,CURRENT]}" 2>/dev/null)"})
            compadd -a found || _files
            """;

    private Completions() {}

    /** Writes the files for all programs in the tree. */
    public static void main(String[] args) throws IOException {
        Path tree = Path.of(args[1]);
        Path bash = Files.createDirectories(tree.resolve("usr/share/bash-completion/completions"));
        List<String> programs;
        try (var files = Files.list(tree.resolve("usr/sbin"))) {
            programs = files.map(file -> file.getFileName().toString()).sorted().toList();
        }
        for (String program : programs) {
            if (!Files.exists(bash.resolve(program))) {
                String page = Files.readString(Path.of(args[0], program + ".md"));
                Files.writeString(bash.resolve(program), bash(program, page));
            }
        }
        Files.writeString(Files.createDirectories(tree.resolve("usr/share/zsh/site-functions")).resolve("_quorate"),
                ZSH.formatted(String.join(" ", programs)));
    }

    static String bash(String program, String page) {
        String terms = TERMS.matcher(section(page, "OPTIONS")).results().map(found -> found.group(1))
                .collect(Collectors.joining(" "));
        String synopsis = section(page, "SYNOPSIS");
        // Fewer than three words are names of operands, not sub-commands.
        var verbs = Stream.of(firstOperands(program, synopsis), words(VERB, 1, terms))
                .filter(words -> words.split(" ").length >= 3).findFirst().orElse("");
        return BASH.formatted(program, verbs, words(OPTION, 0, synopsis + " " + terms));
    }

    private static String firstOperands(String program, String synopsis) {
        var operand = Pattern.compile(program + "(?: \\[[^]]*])* ([a-z_| ]*\\| ?[a-z_]+|[a-z_]+)");
        return words(Pattern.compile("\\w+"), 0, words(operand, 1, synopsis));
    }

    private static String words(Pattern pattern, int group, String text) {
        return pattern.matcher(text).results().map(found -> found.group(group)).distinct().sorted()
                .collect(Collectors.joining(" "));
    }

    private static String section(String page, String title) {
        return page.split("(?m)^## " + title + "$", 2)[1].split("(?m)^## ", 2)[0];
    }
}
