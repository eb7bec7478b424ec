package org.quorate.rgmanager.core.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;

/** A round among the members 1 and 2, whose steps are text. Member 2 always starts the service. */
class StartRoundTest {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # occasion | answer of 1 | steps
        RELOCATION | SUCCESS     | 1 end
        RELOCATION | FAILURE     | 1 2 end
        RELOCATION | NO_NODE     | 1 2 end
        RELOCATION | NO_QUORUM   | 1 2 end
        RELOCATION | TRY_AGAIN   | 1 2 end
        RELOCATION | EXCLUSIVE   | 1 2 end
        RELOCATION | DEADLOCK    | 1 2 end
        RELOCATION | RUNNING     | 1 end
        RELOCATION | FROZEN      | 1 end
        RELOCATION | ABORTED     | 1 end
        RELOCATION | NO_SERVICE  | 1 3s 1 3s 1 3s 1 3s 1 2 end
        NAMED_NODE | FROZEN      | 1 2 end
        NAMED_NODE | INVALID     | 1 end
        DOMAIN     | TRY_AGAIN   | 1 2 end
        DOMAIN     | DEPENDENCY  | 1 end
        DOMAIN     | NO_SERVICE  | 1 end
        EVENT      | DEPENDENCY  | 1 2 end
        EVENT      | TRY_AGAIN   | 1 end
        EVENT      | NO_SERVICE  | 1 1s 1 1s 1 1s 1 1s 1 1s 1 1s 1 1s 1 1s 1 2 end
        """)
    void asksTheNextMemberOnlyAfterARefusal(StartRound.Occasion occasion, ServiceResult first, String steps) {
        assertThat(new TextRound(occasion, first).among(List.of(1, 2))).isEqualTo(steps);
    }

    private static final class TextRound extends StartRound<String> {
        private final ServiceResult first;

        TextRound(Occasion occasion, ServiceResult first) {
            super(occasion);
            this.first = first;
        }

        @Override
        protected Optional<String> cancellation(List<Refusal> refusals) {
            return Optional.empty();
        }

        @Override
        protected Optional<Integer> choose(List<Integer> candidates) {
            return Optional.of(candidates.getFirst());
        }

        @Override
        protected String ask(int node, List<Refusal> refusals, Function<Answer, String> then) {
            return node + " " + then.apply(Answer.because(node == 1 ? first : ServiceResult.SUCCESS, ""));
        }

        @Override
        protected String pause(Duration length, Supplier<String> then) {
            return length.toSeconds() + "s " + then.get();
        }

        @Override
        protected String ended(int node, Answer answer) {
            return "end";
        }

        @Override
        protected String nobodyLeft(List<Integer> notAsked, List<Refusal> refusals) {
            return "nobody";
        }
    }
}
