package org.quorate.systemtest.kit;

import java.util.List;
import java.util.stream.IntStream;

/** The share of a long test's cases that this run takes, by the property {@code quorate.share}, such as 1/2. */
public record Share(int number, int count) {
    /** All cases, unless the property is set. */
    public static Share ofThisRun() {
        var parts = System.getProperty("quorate.share", "1/1").split("/", 2);
        return new Share(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
    }

    /** Its cases, in their order. */
    public <T> List<T> of(List<T> all) {
        return IntStream.range(0, all.size()).filter(at -> at % count == number - 1).mapToObj(all::get).toList();
    }
}
