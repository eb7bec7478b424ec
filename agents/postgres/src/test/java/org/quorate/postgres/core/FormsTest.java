package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Standbys;

/** The texts that nodes share or store, among them those that release 0.3.0 has written. */
class FormsTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    @ParameterizedTest
    @ValueSource(strings = {"3 7724973012483722962 15 5432 2 1 node1", "3 7 15 5432 2 1 b.example.org a c"})
    void aRecordOfTheLastReleaseIsReadWhole(String text) {
        assertThat(PrimaryRecord.parse(text).map(PrimaryRecord::text)).hasValue(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "3 7 15 5432 2 1", "x 7 15 5432 2 1 a", "3 7 15 5432 2 99999999999 a", " "})
    void aDamagedRecordIsNotTakenForNone(String text) {
        assertThat(PrimaryRecord.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"4, FOLLOWING, true", "4 promoting, PROMOTING, false", "4 carried 6, CARRIED, true",
        "4 forked 2, FORKED, false", "4 adopted, ADOPTED, false", "4 restored, RESTORED, true",
        "4 manual 5, MANUAL, false"})
    void aMarkOfEachFormatIsReadWhole(String text, Mark.Phase phase, boolean needsSignal) {
        var mark = Mark.parse(text + "\n").orElseThrow();
        assertThat(List.of(mark.generation(), mark.phase(), mark.needsStandbySignal(), mark.text()))
                .isEqualTo(List.of(4, phase, needsSignal, text));
    }

    @ParameterizedTest
    @CsvSource({"'', ABSENT", "empty, EMPTY", "data, DATA", "none, NONE", "replica, REPLICA", "2 primary, PRIMARY",
        "2 50331968, POSITION", "2 manual, MANUAL", "2 followed 50331968, FOLLOWED"})
    void aStateIsReadWhole(String text, NodeState.Kind kind) {
        assertThat(NodeState.parse(text)).returns(kind, NodeState::kind).returns(text, NodeState::text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                 | NONE    | false
        ANY 1 ("-")        | BLOCKED | true
        ANY 1 ("a", "b")   | NODES   | true
        ANY 1 ("a", "c")   | NODES   | false
        *                  | FOREIGN | false
        FIRST 1 ("a", "b") | FOREIGN | false
        """)
    void onlyStandbysWithinTheMembersKeepTheRecordTrue(String text, Standbys.Kind kind, boolean within) {
        assertThat(Standbys.parse(text)).returns(kind, Standbys::kind)
                .returns(within, standbys -> standbys.isWithin(List.of("a", "b")));
    }

    @Test
    void noTextBreaksAParser() {
        var random = new Random(FIRST_SEED + 1);
        var words = List.of("", " ", "1", "99999999999999999999", "-1", "primary", "forked", "ANY 1 (", "\"", ")",
                "\n");
        for (int i = 0; i < 20_000; i++) {
            String text = random.ints(random.nextInt(16), 0, words.size()).mapToObj(words::get)
                    .collect(Collectors.joining(random.nextBoolean() ? " " : ""));
            PrimaryRecord.parse(text).filter(record -> record.generation() > 0)
                    .ifPresent(record -> assertThat(PrimaryRecord.parse(record.text())).hasValue(record));
            Mark.parse(text).ifPresent(mark -> assertThat(Mark.parse(mark.text())).hasValue(mark));
            assertThat(NodeState.parse(NodeState.parse(text).text())).isEqualTo(NodeState.parse(text));
            assertThat(Standbys.parse(text).isWithin(List.of())).isFalse();
        }
    }

    @Test
    void eachNodeHasASlotNameOfItsOwnThatPostgresqlAllows() {
        var nodes = List.of("node1", "Node1", "db-1", "db.1", "db_1", "数据库", "x".repeat(70), "x".repeat(71));
        assertThat(Slots.namesOf(nodes)).doesNotHaveDuplicates().startsWith("quorate_node1")
                .allMatch(name -> name.matches("[a-z0-9_]{1,63}"));
    }
}
