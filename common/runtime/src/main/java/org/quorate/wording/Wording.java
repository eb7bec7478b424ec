package org.quorate.wording;

import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.wire.Cbor;

/** The words that a reader gets for each {@link Phrase}. */
public enum Wording {
    /** Those of RHCS's commands, the logs and the APIs. */
    RHCS,
    /** Those of {@code quorate}. */
    QUORATE,
    /** The marks stay, for a client that looks at the phrases. */
    MARKS;

    /** A mark lacks its end if a long message was cut there. */
    private static final Pattern MARK = Pattern.compile(Phrase.BEGIN + "([A-Z_]*+)(?:([^" + Phrase.BEGIN + Phrase.END
            + "]*+)" + Phrase.END + ")?");
    private static final Pattern PLACE = Pattern.compile("\\{(\\d)}");
    private static final String SEPARATOR = String.valueOf(Phrase.SUBJECT);
    private static final byte[] BEGIN_BYTES = String.valueOf(Phrase.BEGIN).getBytes(StandardCharsets.UTF_8);

    /** The name under which a client gets its replies in this wording. */
    public String program() {
        return switch (this) {
            case RHCS -> "clustat";
            case QUORATE -> "quorate";
            case MARKS -> "quorate-marks";
        };
    }

    /** The wording for the client of this name. */
    public static Wording ofProgram(String program) {
        return Stream.of(values()).filter(one -> one.program().equals(program)).findFirst().orElse(RHCS);
    }

    /** The message with words for its marks. */
    public String text(String message) {
        if (this == MARKS || message.indexOf(Phrase.BEGIN) < 0) {
            return message;
        }
        return MARK.matcher(message).replaceAll(mark -> mark.group(2) == null ? ""
                : Matcher.quoteReplacement(words(mark.group(1), mark.group(2)))).replace(SEPARATOR, " ");
    }

    /** A phrase of a later release is shown by its name and subjects. */
    private String words(String name, String subjects) {
        var names = Stream.of(subjects.split(SEPARATOR, -1)).skip(1)
                .map(one -> this == QUORATE ? one.replaceFirst("^service:(?!-)", "") : one).toList();
        return Stream.of(Phrase.values()).filter(phrase -> phrase.name().equals(name)).findFirst()
                .map(phrase -> PLACE.matcher(phrase.pattern(this)).replaceAll(place -> Matcher.quoteReplacement(
                        names.stream().skip(Integer.parseInt(place.group(1))).findFirst().orElse(""))))
                .orElse(name.toLowerCase(Locale.ROOT).replace('_', ' ') + subjects);
    }

    /** The same for all texts in a record of the wire, and in its lists and records. */
    public <T> T all(Class<T> type, T message) {
        return hasMarks(Cbor.write(message)) ? type.cast(worded(message)) : message;
    }

    /** Whether an encoded message may have a marked phrase. */
    public static boolean hasMarks(byte[] payload) {
        for (int at = 0; at + BEGIN_BYTES.length <= payload.length; at++) {
            if (payload[at] == BEGIN_BYTES[0]
                    && Arrays.equals(payload, at, at + BEGIN_BYTES.length, BEGIN_BYTES, 0, BEGIN_BYTES.length)) {
                return true;
            }
        }
        return false;
    }

    private Object worded(Object value) {
        if (value instanceof String message) {
            return text(message);
        } else if (value instanceof List<?> list) {
            return list.stream().map(this::worded).toList();
        }
        return value instanceof Record record ? copy(record) : value;
    }

    private Record copy(Record record) {
        var components = record.getClass().getRecordComponents();
        var values = new Object[components.length];
        try {
            for (int at = 0; at < values.length; at++) {
                values[at] = worded(components[at].getAccessor().invoke(record));
            }
            return record.getClass().getConstructor(Stream.of(components).map(RecordComponent::getType)
                    .toArray(Class<?>[]::new)).newInstance(values);
        } catch (ReflectiveOperationException hidden) {
            throw new IllegalArgumentException("not a public message type: " + record.getClass().getName(), hidden);
        }
    }
}
