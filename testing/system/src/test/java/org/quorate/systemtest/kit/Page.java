package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The commands of a page of the documentation: the lines of its code blocks that begin with a prompt, such as
 * {@code node1# clustat}, each with the document that it reads up to the word END. The lines up to the next prompt or
 * paragraph are its {@link ShownOutput}.
 */
public record Page(String text, List<Command> commands) {
    private static final Path RECORD = Build.HOME.resolve("testing/system/target/guides.txt");
    private static final Pattern PROMPT = Pattern.compile(" {4,6}([a-z0-9]+)# (.*)");

    /**
     * A command and what the page says that it prints.
     *
     * @param heading the section that it stands in
     * @param where   whose prompt it is
     */
    public record Command(String heading, String where, String line, List<String> printed) {
        /** The number in a prompt such as {@code node2} or {@code am2}. */
        public int node() {
            return Integer.parseInt(where.replaceFirst("^(node|am)", ""));
        }

        /**
         * A command of Getting started without node3, in whose place node2 takes the service. The page shows the output
         * of three nodes, so only the rows of the two members still apply, and the service's row or else the last
         * line.
         */
        public Command forTwoNodes() {
            var lines = printed.stream().filter(shown -> !shown.equals(ShownOutput.OMISSION)).toList();
            var last = lines.stream().filter(shown -> shown.matches("\\S+ +started .*")).findFirst()
                    .or(() -> lines.reversed().stream().findFirst());
            return new Command(heading, where.replace("node3", "node2"),
                    line.replace("node2 node3", "node2").replaceFirst("[\\s\\\\]+-o node3:\\S+", ""),
                    lines.stream().filter(shown -> shown.matches("node[12] +member.*") || shown.equals(last.get()))
                            .map(shown -> shown.replace(", node3", "").replace("node3", "node2"))
                            .flatMap(shown -> Stream.of(ShownOutput.OMISSION, shown, ShownOutput.OMISSION)).toList());
        }

        /** Whether the page shows this output, or none at all. */
        public boolean isShownIn(String output) {
            return printed.isEmpty() || new ShownOutput(printed).matches(output);
        }

        /** Records the output for the page's author. Fails unless {@link #isShownIn} holds. */
        public void assertShownIn(String output) {
            boolean same = isShownIn(output);
            try {
                Files.writeString(RECORD, heading + (same ? "" : " (DIFFERS)") + "\n\n" + (this + "\n" + output)
                        .indent(4) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            assertThat(same || Boolean.getBoolean("quorate.record"))
                    .withFailMessage("%s%n%s%nbut the page shows%n%s", this, output, String.join("\n", printed))
                    .isTrue();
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
        boolean output = false;
        String text = Files.readString(Build.HOME.resolve("docs").resolve(name));
        for (String line : text.replaceAll("(?ms)^```.*?^```", "").lines().toList()) {
            Matcher prompt = PROMPT.matcher(line);
            output = prompt.matches() || output && (line.isBlank() || line.startsWith("    "));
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
            } else if (output && !line.isBlank()) {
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
