package org.quorate.cli;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.config.resource.FileValue;
import org.slf4j.LoggerFactory;

/** Reads the parameters that are {@link FileValue}s, anew for each call of an agent. Any thread may ask. */
public final class ValueFiles {
    /** The last value of each file. A file that is lost must not fail the stop of what runs with its value. */
    private final Map<String, String> last = new ConcurrentHashMap<>();

    /**
     * The value that a parameter of cluster.conf stands for.
     *
     * @param unreadable gets one line if its file cannot be read; the value is then the last one, or empty
     */
    public String resolve(String written, Consumer<String> unreadable) {
        return FileValue.pathIn(written).map(path -> read(path, unreadable)).orElse(written);
    }

    private String read(String path, Consumer<String> unreadable) {
        try {
            var doubts = new ArrayList<String>();
            String value = PasswordFile.read(Path.of(path), "a parameter", doubts::add).replace('\0', ' ');
            if (!value.equals(last.put(path, value))) {
                doubts.forEach(doubt -> LoggerFactory.getLogger(ValueFiles.class).warn("{}", doubt));
            }
        } catch (IOException | InvalidPathException failed) {
            unreadable.accept(failed.getMessage());
        }
        return last.getOrDefault(path, "");
    }
}
