package org.quorate.tools.admin;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.quorate.system.Paths;
import org.quorate.tools.admin.agents.Agents;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.fence.FenceCommand;
import org.quorate.tools.admin.service.ServiceCommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate generate-completion}: bash completes the commands by itself, and asks for names. */
@Command(name = "generate-completion", description = "Print the completion script for bash.")
final class Completion implements Callable<Integer> {
    /** Not compgen, which would expand the names. */
    private static final String NAMES = """

            _quorate_with_names() {
              _complete_quorate "$@"
              local word=${COMP_WORDS[COMP_CWORD]} name
              [[ $COMP_CWORD -gt 1 && $word != -* ]] || return 0
              local -a names
              mapfile -t names < <("${COMP_WORDS[0]}" complete-names -- "${COMP_WORDS[@]:1:COMP_CWORD-1}" 2>/dev/null)
              [[ ${#names[@]} -gt 0 ]] || return 0
              COMPREPLY=()
              for name in "${names[@]}"; do
                [[ $name != "$word"* ]] || COMPREPLY+=("$(printf %q "$name")")
              done
            }
            complete -F _quorate_with_names -o default quorate
            """;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        spec.commandLine().getOut().print(AutoComplete.bash("quorate", Quorate.commandLine()) + NAMES);
        spec.commandLine().getOut().flush();
        return 0;
    }

    /** Prints the names that can follow these words. */
    @Command(name = "complete-names", hidden = true)
    static final class NextNames implements Callable<Integer> {
        @Parameters
        private List<String> words = new ArrayList<>();

        @Override
        public Integer call() throws IOException {
            var paths = Paths.ofSystem();
            var next = next(words);
            List<String> names = switch (next.label()) {
                case "SERVICE" -> Names.ofActive(paths).services();
                case "NODE" -> Names.ofActive(paths).nodes();
                case "RESOURCE" -> next.given().isEmpty() ? List.of()
                        : ServiceCommand.resourceNames(Names.ofActive(paths), next.given().getFirst());
                case "DEVICE" -> FenceCommand.deviceNames(Names.ofActive(paths));
                case "AGENT", "AGENT|KEY=VALUE" -> new Agents(paths).all().stream().map(Agents.Agent::shortName)
                        .distinct().toList();
                default -> List.of();
            };
            names.forEach(System.out::println);
            return 0;
        }

        /**
         * The place of the next word.
         *
         * @param label that of the option's value or of the parameter that comes next; empty if there is none
         * @param given the parameters before it
         */
        record Next(String label, List<String> given) {}

        static Next next(List<String> words) {
            var command = Quorate.commandLine(words).getCommandSpec();
            var given = new ArrayList<String>();
            var pending = Optional.<String>empty();
            for (String word : words) {
                if (pending.isPresent()) {
                    pending = Optional.empty();
                } else if (word.startsWith("-")) {
                    pending = Optional.ofNullable(command.optionsMap().get(word))
                            .filter(option -> option.arity().min() > 0).map(option -> option.paramLabel());
                } else if (command.subcommands().containsKey(word)) {
                    command = command.subcommands().get(word).getCommandSpec();
                } else {
                    given.add(word);
                }
            }
            return new Next(pending.orElse(command.positionalParameters().stream()
                    .filter(one -> one.index().contains(given.size())).map(one -> one.paramLabel()).findFirst()
                    .orElse("")), given);
        }
    }
}
