package org.quorate.cause;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.testing.Sample;

class FailureCauseTest {
    private static final Pattern CASE = Pattern.compile("(?ms)^== ([^:]+): (.*?)\n(.*?)^=> ?(.*?)$");
    private static final String SECRET = "Zq7  Xw9\tKj";

    private static String table() throws IOException {
        try (var in = FailureCauseTest.class.getResourceAsStream("outputs.txt")) {
            return new String(in.readAllBytes(), UTF_8).replace("\\e", "\033");
        }
    }

    static Stream<Arguments> outputs() throws IOException {
        return CASE.matcher(table()).results()
                .map(one -> Arguments.of(one.group(1), one.group(2), one.group(3), one.group(4)));
    }

    private static String explain(String program, FailureCause cause) {
        var words = List.of(program.split(" "));
        return switch (program) {
            case "-" -> cause.text();
            case "ssh" -> LoginRemedy.explain(cause);
            default -> new DeviceRemedy(words.getFirst(), Set.copyOf(words.subList(1, words.size()))).explain(cause);
        };
    }

    private static UnaryOperator<String> hiding(String secret) {
        return line -> line.replace(secret, "...");
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("outputs")
    void showsTheCauseAndItsRemedy(String program, String name, String output, String shown) {
        assertThat(explain(program, FailureCause.of(output))).as(name).isEqualTo(shown);
        assertThat(explain(program, FailureCause.of(output.replace("\n", "\r\n")))).as("from a terminal")
                .isEqualTo(shown);
    }

    /** Setup reads what another node's command has printed about its agent. */
    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("outputs")
    void keepsAnExplanationThatIsPassedOn(String program, String name, String output, String shown) {
        String line = ("fence_x: exit status 1: " + shown).strip();
        assertThat(LoginRemedy.explain(FailureCause.of(line))).as(name).isEqualTo(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027", "1", "ERROR", "password", "login", "usage"})
    void aCommonWordAsPasswordSpoilsNeitherCauseNorRemedy(String password) {
        var cause = FailureCause.of("""
                2027-01-04 17:52:08,279 ERROR: Unable to connect/login to fencing device

                2027-01-04 17:52:08,279 ERROR: Please use '-h' for usage
                """, hiding(password));
        assertThat(explain("fence_apc", cause)).isEqualTo(hiding(password)
                .apply("Unable to connect/login to fencing device") + ". Check ip, username and password");
    }

    @Test
    void showsNoPartOfASecretWhereverALineIsCut() {
        for (int before = 0; before < 2100; before++) {
            for (String line : List.of("x".repeat(before) + SECRET + "y".repeat(2100 - before),
                    "x".repeat(before / 3) + SECRET + "y".repeat(700 - before / 3))) {
                assertThat(FailureCause.of(line, hiding(SECRET)).text()).doesNotContainPattern("[ZqXwKj79]");
            }
        }
        assertThat(FailureCause.of("ERROR: Zq7 is wrong", hiding("ERROR: Zq7")).text()).isEqualTo("... is wrong");
    }

    @Test
    void aTailGivesOnlyWholeLines() {
        var tail = new OutputTail(12);
        ("a long line with " + SECRET + "\nend\nZq7").chars().forEach(tail::write);
        assertThat(tail.text(false)).isEqualTo("end\nZq7");
        assertThat(tail.text(true)).isEqualTo("end\n");
    }

    @Test
    void anyOutputGivesOneShortPrintableLine() throws IOException {
        String table = table();
        var odd = List.of("\n", "\r", "\0", "\033", "\033[", "\u009b", "\u2028", "\u202e", "\ud83d\ude00", " ", SECRET);
        for (int seed = 0; seed < Sample.of(2000); seed++) {
            var random = new Random(seed);
            String output = Stream.generate(() -> {
                int from = random.nextInt(table.length() - 400);
                return random.nextBoolean() ? table.substring(from, from + random.nextInt(400))
                        : odd.get(random.nextInt(odd.size())).repeat(random.nextInt(10) == 0 ? 300 : 1);
            }).limit(random.nextInt(20)).collect(Collectors.joining());
            var cause = FailureCause.of(output, hiding(SECRET));
            assertThat(cause.text()).as("seed %d", seed).hasSizeLessThanOrEqualTo(FailureCause.LONGEST);
            for (String program : List.of("-", "ssh", "fence_redfish")) {
                assertThat(explain(program, cause)).as("seed %d", seed).hasSizeLessThan(2 * FailureCause.LONGEST)
                        .doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}]|Xw9");
            }
        }
    }

    /** Each piece is repeated, with # as a running number. Quadratic time would be a hundred times as long. */
    @ParameterizedTest
    @ValueSource(strings = {"x", " ", "\033[", "\033]", "a: ", "error #\n", "sudo: #\nplain #\n", "ocf-exit-reason:#\n",
        "17:52:03 ", "HTTPSConnectionPool(host='a', port=1): Max retries exceeded with url: / (Caused by A("})
    void takesLinearTime(String piece) {
        nanosFor(piece, 500_000);
        assertThat(nanosFor(piece, 500_000)).isLessThan(40 * nanosFor(piece, 50_000) + 50_000_000);
    }

    private static long nanosFor(String piece, int length) {
        var output = new StringBuilder();
        while (output.length() < length) {
            output.append(piece.replace("#", Integer.toString(output.length())));
        }
        var threads = ManagementFactory.getThreadMXBean();
        long began = threads.getCurrentThreadCpuTime();
        explain("fence_redfish", FailureCause.of(output.toString()));
        return threads.getCurrentThreadCpuTime() - began;
    }
}
