package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands of a page of the documentation: the lines of its code blocks that begin with a prompt, such as
 * {@code node1# clustat}, each with the document that it reads up to the word END. Other lines are what is printed.
 */
public record Page(String text, List<Command> commands) {
    private static final Pattern PROMPT = Pattern.compile(" {4,6}([a-z0-9]+)# (.*)");

    /**
     * A command and what the page says that it prints.
     *
     * @param heading the section that it stands in
     * @param where   whose prompt it is
     */
    public record Command(String heading, String where, String line, List<String> printed) {
        /** The number in a prompt such as {@code node2}. */
        public int node() {
            return Integer.parseInt(where.substring("node".length()));
        }

        /** A command of Getting started without node3, in whose place node2 takes the service. */
        public Command forTwoNodes() {
            return new Command(heading, where.replace("node3", "node2"),
                    line.replace("node2 node3", "node2").replaceFirst(" -o node3:\\S+", ""),
                    printed.stream().filter(shown -> !shown.startsWith("node3"))
                            .map(shown -> shown.replace("node3", "node2")).toList());
        }

        /** The page shortens output: the words of each of its lines must appear, in order, in one printed line. */
        public boolean isShownIn(String output) {
            return printed.stream().allMatch(shown -> output.lines().anyMatch(line -> hasInOrder(line, shown)));
        }

        /** Fails unless {@link #isShownIn} holds. */
        public void assertShownIn(String output) {
            assertThat(output).as("%s", this).matches(this::isShownIn, "has the words of " + printed);
        }

        private static boolean hasInOrder(String line, String words) {
            var wanted = new ArrayDeque<>(List.of(words.split(" ")));
            for (String word : line.split("[ ,]+")) {
                if (word.equals(wanted.peek())) {
                    wanted.remove();
                }
            }
            return wanted.isEmpty();
        }

        @Override
        public String toString() {
            return where + "# " + line;
        }
    }

    /** Reads a page of {@code docs/}. */
    public static Page of(String name) throws IOException {
        List<Command> commands = new ArrayList<>();
        String heading = "";
        boolean document = false;
        String text = Files.readString(Build.HOME.resolve("docs").resolve(name));
        for (String line : text.replaceAll("(?ms)^```.*?^```", "").lines().toList()) {
            Matcher prompt = PROMPT.matcher(line);
            if (document) {
                Command last = commands.removeLast();
                commands.add(new Command(heading, last.where(), last.line() + "\n" + line.substring(4),
                        last.printed()));
                document = last.line().contains("<<'END'") ? !line.strip().equals("END") : line.endsWith("\\");
            } else if (line.startsWith("#")) {
                heading = line.replaceFirst("#+ ", "");
            } else if (prompt.matches()) {
                commands.add(new Command(heading, prompt.group(1), prompt.group(2), new ArrayList<>()));
                document = line.endsWith("<<'END'") || line.endsWith("\\");
            } else if (line.startsWith("    ") && !commands.isEmpty() && commands.getLast().heading().equals(heading)) {
                commands.getLast().printed().add(line.strip());
            }
        }
        return new Page(text, List.copyOf(commands));
    }

    /** The contents of the fenced code blocks in a language. */
    public List<String> blocks(String language) {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```").matcher(text).results()
                .map(block -> block.group(1)).toList();
    }

    /** The first of {@link #blocks}. */
    public String block(String language) {
        return blocks(language).getFirst();
    }

    /** The commands of one section. */
    public List<Command> section(String heading) {
        return commands.stream().filter(command -> command.heading().equals(heading)).toList();
    }
}
