package org.quorate.config.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HoldingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"shop.public.cache", "\"a b\".\"c,d\".\"$(x) *+%\"", "商店.public.缓存", "x unlogged=y asked"})
    void anyNameStaysOneName(String table) {
        var holdings = new Holdings(List.of("a", "b"), List.of(), List.of(table));

        assertThat(holdings.text()).matches("[\\w =,.%+-]*");
        assertThat(Holdings.isQuestioned(holdings.text())).isFalse();
        assertThat(Holdings.parse(holdings.text())).contains(holdings);
        assertThat(Holdings.parse(Holdings.questioned(holdings.text()))).contains(holdings);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 9, 10, 14, 100, 5000})
    void aLossThatDoesNotFitIsCounted(int count) {
        var names = IntStream.range(0, count).mapToObj("%063d"::formatted).toList();

        String text = Holdings.questioned(new Holdings(names, names, names).text());

        assertThat(text.length()).isLessThan(950);
        var read = Holdings.parse(text).orElseThrow();
        assertThat(List.of(read.sole(), read.unlogged())).allSatisfy(list -> assertThat(list.stream()
                .mapToInt(name -> name.startsWith("(") ? Integer.parseInt(name.replaceAll("\\D", "")) : 1).sum())
                .isEqualTo(count));
        assertThat(read.copied()).isSubsetOf(names);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2 sole= copied= unlogged=", "1 sole=%zz copied= unlogged=", "1 sole=a"})
    void anotherTextSaysNothing(String text) {
        assertThat(Holdings.parse(text)).isEmpty();
    }
}
