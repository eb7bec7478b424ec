package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FarewellTest {
    private static final long TOKEN = 10;

    private final Farewell<String> farewell = new Farewell<>();

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # others | view | own beats               | now | ends  | because
          b      | 7    | 1 2                     | 3   | true  | the only other member has left this view
          b      | 6    | 1 2                     | 3   | false | it is about an earlier view
          b c    | 7    | 1 2                     | 3   | false | three members do not race
          b      | 7    | 1                       | 14  | false | this process has stood still, and not beaten since
          b      | 7    | 1 14 15                 | 16  | false | it has just resumed
          b      | 7    | 1 14 19 24 29 34        | 35  | true  | that was long ago
        """)
    void endsOnlyThePresentViewOfTwo(String others, long view, String beats, long now, boolean ends, String because) {
        farewell.viewInstalled(7, List.of(others.split(" ")), _ -> true, 0);
        Stream.of(beats.split(" ")).forEach(at -> farewell.beat(Long.parseLong(at), TOKEN));

        assertThat(farewell.ends(new Farewell.Word<>("b", view), now, TOKEN)).as(because).isEqualTo(ends);
    }

    @Test
    void isOwedWhileAloneAfterAViewOfTwo() {
        farewell.viewInstalled(6, List.of("b", "c"), _ -> true, 0);
        farewell.viewInstalled(7, List.of(), _ -> true, 0);
        assertThat(farewell.owed()).isEmpty();

        farewell.viewInstalled(8, List.of("b"), _ -> true, 1);
        farewell.viewInstalled(9, List.of(), _ -> true, 2);
        assertThat(farewell.owed()).contains(new Farewell.Word<>("b", 8));

        farewell.viewInstalled(10, List.of("b"), _ -> true, 3);
        assertThat(farewell.owed()).isEmpty();

        farewell.viewInstalled(11, List.of(), _ -> false, 4);
        assertThat(farewell.owed()).as("b was removed although it was heard").isEmpty();
    }
}
