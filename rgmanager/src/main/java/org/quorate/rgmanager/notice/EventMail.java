package org.quorate.rgmanager.notice;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** A mail about an event, as {@code sendmail -t} takes it. What users have named stays text, wherever it stands. */
final class EventMail {
    /** An encoded word has 75 characters at most, RFC 2047. */
    private static final int WORD_BYTES = 45;
    private static final int LONGEST_LINE = 900;

    private EventMail() {}

    /**
     * Writes one.
     *
     * @param to        addresses with a blank or comma between them
     * @param variables of the event
     */
    static String of(String to, Map<String, String> variables) {
        String addresses = List.of(plain(to).split("[ ,;]+")).stream().filter(a -> !a.isEmpty())
                .collect(Collectors.joining(", "));
        String line = plain(variables.getOrDefault("event_text", ""));
        String subject = header(plain(variables.getOrDefault("cluster_name", "")) + ": " + line);
        var text = new StringBuilder("To: " + addresses + "\nSubject: " + subject
                + "\nAuto-Submitted: auto-generated\nMIME-Version: 1.0\n"
                + "Content-Type: text/plain; charset=UTF-8\nContent-Transfer-Encoding: 8bit\n\n" + line + "\n\n");
        variables.forEach((name, value) -> {
            if (!name.equals(name.toUpperCase(Locale.ROOT)) && !name.equals("event_text")) {
                text.append(name).append('=').append(plain(value)).append('\n');
            }
        });
        return text.toString();
    }

    private static String plain(String text) {
        String line = text.replaceAll("\\p{Cntrl}+", " ").strip();
        return line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "..." : line;
    }

    private static String header(String text) {
        boolean ascii = text.chars().allMatch(c -> c < 0x7f) && !text.contains("=?");
        if (ascii) {
            return text;
        }
        var words = new ArrayList<String>();
        var word = new StringBuilder();
        text.codePoints().forEach(c -> {
            String next = Character.toString(c);
            if ((word + next).getBytes(StandardCharsets.UTF_8).length > WORD_BYTES) {
                words.add(encoded(word.toString()));
                word.setLength(0);
            }
            word.append(next);
        });
        words.add(encoded(word.toString()));
        return String.join("\n ", words);
    }

    private static String encoded(String word) {
        return "=?UTF-8?B?" + Base64.getEncoder().encodeToString(word.getBytes(StandardCharsets.UTF_8)) + "?=";
    }
}
