package org.quorate.conga.http;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.system.AtomicFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** JSON binding for records. A missing string, list or map is read as empty. */
public final class Json {
    private static final ObjectMapper MAPPER = mapper();

    private Json() {}

    private static ObjectMapper mapper() {
        // The HTTP API and the stored files rest on these settings, such as 0 for a missing number.
        var mapper = JsonMapper.builder().configureForJackson2();
        for (var type : List.of(String.class, List.class, Map.class)) {
            mapper.withConfigOverride(type,
                    values -> values.setNullHandling(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL)));
        }
        return mapper.build();
    }

    public static byte[] bytes(Object value) {
        return MAPPER.writeValueAsBytes(value);
    }

    /** Reads a reply or a stored file. Unknown fields are skipped, because a newer version may have written them. */
    public static <T> T read(byte[] bytes, Class<T> type) throws IOException {
        try {
            return MAPPER.readerFor(type).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).readValue(bytes);
        } catch (JacksonException malformed) {
            throw new IOException(malformed.getMessage(), malformed);
        }
    }

    static <T> T request(byte[] bytes, Class<T> type) {
        try {
            return Optional.ofNullable(MAPPER.readValue(bytes, type)).orElseThrow(IOException::new);
        } catch (IOException | JacksonException malformed) {
            // Jackson's own message quotes the input, which may hold a password.
            throw malformed.getCause() instanceof ApiException refused ? refused
                    : ApiException.invalid("the body must be a JSON object with the fields "
                            + Stream.of(type.getRecordComponents()).map(field -> field.getName()).toList());
        }
    }

    /** Reads a file; empty if it does not exist. */
    public static <T> Optional<T> load(Path file, Class<T> type) throws IOException {
        byte[] stored;
        try {
            stored = Files.readAllBytes(file);
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(stored, type));
        } catch (IOException damaged) {
            throw new IOException(file + " is damaged; restore it or remove it", damaged);
        }
    }

    /** Reads all {@code *.json} files of a folder, in the order of their names. */
    public static <T> List<T> loadAll(Path folder, Class<T> type) throws IOException {
        var all = new ArrayList<T>();
        if (Files.isDirectory(folder)) {
            try (var files = Files.list(folder)) {
                for (var file : files.filter(one -> one.toString().endsWith(".json")).sorted().toList()) {
                    load(file, type).ifPresent(all::add);
                }
            }
        }
        return all;
    }

    /** Replaces a file atomically. Only its owner can read it. */
    public static void store(Path file, Object value) throws IOException {
        Files.createDirectories(file.getParent());
        AtomicFile.write(file, bytes(value), 0600);
    }
}
