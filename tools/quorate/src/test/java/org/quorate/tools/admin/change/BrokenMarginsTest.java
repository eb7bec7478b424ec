package org.quorate.tools.admin.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.margin.Limit;
import org.quorate.margin.Margin;
import org.quorate.margin.Timed;

class BrokenMarginsTest {
    private static BrokenMargins.Change change(Timed.Kind kind, long took, long pace, long before, long after) {
        var limit = new Limit(before, "");
        return new BrokenMargins.Change(Margin.ofOne(Timed.ofNode(kind, "n2"), limit, took, pace, 0), limit,
                new Limit(after, ""));
    }

    @ParameterizedTest(name = "{7}")
    @CsvSource(delimiter = '|', textBlock = """
        # kind  | took | pace | before | after | objections | notes
        SILENCE | 8000 | 1000 | 10000  | 5000  | 1 | 0 | the node would have been fenced
        SILENCE | 8000 | 1000 | 10000  | 9000  | 0 | 1 | it would have been close
        SILENCE | 1010 | 1000 | 10000  | 1000  | 0 | 0 | the heartbeats would have been faster
        AGENT   | 8000 | 0    | 0      | 8000  | 1 | 0 | there was no limit
        AGENT   | 8000 | 0    | 9000   | 0     | 0 | 0 | there will be none
        AGENT   | 8000 | 0    | 5000   | 5000  | 0 | 0 | an earlier change was forced
        AGENT   | 8000 | 0    | 5000   | 6000  | 0 | 0 | this one is an improvement
        AGENT   | 8000 | 0    | 9000   | -1    | 0 | 0 | the resource is removed
        """)
    void objectsToALoweredLimitThatAPeakReaches(Timed.Kind kind, long took, long pace, long before, long after,
            int objections, int notes, String because) {
        var effect = BrokenMargins.effectOf(List.of(change(kind, took, pace, before, after)), ZoneOffset.UTC);

        assertThat(effect.objections()).as(because).hasSize(objections);
        assertThat(effect.notes()).as(because).hasSize(notes);
    }

    @Test
    void namesOnlyAFew() {
        var effect = BrokenMargins.effectOf(Collections.nCopies(50, change(Timed.Kind.SILENCE, 8000, 1000, 10_000,
                5000)), ZoneOffset.UTC);

        assertThat(effect.objections()).hasSize(4).endsWith("the same holds for 47 more")
                .startsWith("n2 was silent for 7.5 s on 1970-01-01 at 00:00, and its limit would be 5 s");
    }
}
