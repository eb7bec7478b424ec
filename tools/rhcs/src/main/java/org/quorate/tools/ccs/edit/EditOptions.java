package org.quorate.tools.ccs.edit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.cli.CommandLine;
import org.quorate.cli.CommandLine.LongOption;
import org.quorate.config.edit.NewElement;

/**
 * Options and words of a command, mixed in any order as getopt allows.
 *
 * @param values what was said of each option; empty for one without an argument
 * @param words  all that is no option, in order
 */
record EditOptions(Map<Character, String> values, List<String> words) {
    EditOptions {
        values = Map.copyOf(values);
        words = List.copyOf(words);
    }

    /**
     * Which options a command has.
     *
     * @param letters as getopt writes them, a colon behind those with an argument
     * @param names   the long names, {@code name=letter}
     */
    record Known(String letters, List<String> names) {
        private List<LongOption> longOptions() {
            return names.stream().map(pair -> pair.split("="))
                    .map(pair -> new LongOption(pair[0], pair[1].charAt(0), letters.contains(pair[1] + ":"), true))
                    .toList();
        }
    }

    /** Reads the arguments of a command. */
    static EditOptions parse(Known known, List<String> arguments) throws Refusal {
        var line = CommandLine.read(known.letters(), known.longOptions(), arguments);
        if (line.mistake().isPresent()) {
            var wrong = line.mistake().get();
            throw Refusal.of(wrong.lacksArgument() ? "option requires an argument -- '" + wrong.option() + "'"
                    : wrong.getMessage());
        }
        Map<Character, String> values = new HashMap<>();
        line.options().forEach(option -> values.put(option.letter(), option.argument().orElse("")));
        return new EditOptions(values, line.words());
    }

    boolean has(char letter) {
        return values.containsKey(letter);
    }

    String text(char letter, String otherwise) {
        return values.getOrDefault(letter, otherwise);
    }

    /** A number of 0 or more. */
    int number(char letter, int otherwise) throws Refusal {
        String text = values.get(letter);
        if (text == null) {
            return otherwise;
        }
        if (text.matches("-[0-9]+")) {
            throw Refusal.of("argument to " + letter + " cannot be negative");
        }
        if (!text.matches("[0-9]{1,9}")) {
            throw Refusal.of("argument to " + letter + " (" + text + ") is not an integer");
        }
        return Integer.parseInt(text);
    }

    /** The words from one on, each {@code option=value}. */
    List<String[]> pairs(int from) throws Refusal {
        List<String[]> pairs = new ArrayList<>();
        for (String word : words.subList(Math.min(from, words.size()), words.size())) {
            String[] pair = word.split("=", 2);
            if (pair.length < 2 || !NewElement.isName(pair[0])) {
                throw Refusal.of("option '" + word + "' is not opt=value pair");
            }
            if (pair[0].equals("name")) {
                throw Refusal.of("Can't use \"name\" as a fence argument name");
            }
            if (pairs.stream().anyMatch(other -> other[0].equals(pair[0]))) {
                throw Refusal.of("option '" + pair[0] + "' is given twice");
            }
            pairs.add(pair);
        }
        return pairs;
    }
}
