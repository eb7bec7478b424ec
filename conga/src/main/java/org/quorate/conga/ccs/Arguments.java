package org.quorate.conga.ccs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.quorate.conga.cli.Program;
import org.quorate.conga.http.ApiException;

/** The words after an option of ccs: first those with a fixed place, then {@code name=value} pairs. */
record Arguments(String option, List<String> words) {
    String word(int index) {
        if (index >= words.size()) {
            throw Program.usage("ccs: too few arguments for --" + option + "; try 'ccs --help'");
        }
        return words.get(index);
    }

    Optional<String> optional(int index) {
        return words.stream().skip(index).findFirst();
    }

    /** The pairs from an index on. */
    SequencedMap<String, String> pairs(int from) {
        var pairs = new LinkedHashMap<String, String>();
        words.stream().skip(from).forEach(word -> {
            var parts = word.split("=", 2);
            if (parts.length < 2) {
                throw ApiException.invalid("Invalid option: " + word);
            }
            pairs.put(parts[0], parts[1]);
        });
        return pairs;
    }

    /** The pairs from an index on, after the first word as {@code name}. */
    SequencedMap<String, String> named(int from) {
        var pairs = pairs(from);
        pairs.putFirst("name", word(0));
        return pairs;
    }
}
