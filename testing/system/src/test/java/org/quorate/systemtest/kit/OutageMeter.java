package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import org.quorate.demo.site.Station;

/** A client outside the nodes, which connects to a service 50 times a second and adds up the time without an answer. */
public final class OutageMeter implements AutoCloseable {
    /** A shell command that runs the server for this client. */
    public static final String SERVER = "perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new(LocalPort => 8007,"
            + " Listen => 999, ReuseAddr => 1) or die; 1 while $s->accept'";

    /** It prints an empty line at its first answer, and the seconds of each outage at the end of its input. */
    private static final String CLIENT = """
            import select, socket, sys, time
            def answers():
                try:
                    socket.create_connection((sys.argv[1], 8007), 0.05).close()
                    return True
                except OSError:
                    return False
            limit = time.monotonic() + 30
            while not answers():
                assert time.monotonic() < limit, "the service does not answer"
                time.sleep(0.02)
            print(flush=True)
            outages, since = [], None
            while not select.select([sys.stdin], [], [], 0.02)[0]:
                now = time.monotonic()
                if not answers():
                    since = since or now
                elif since:
                    outages, since = outages + [now - since], None
            print(*("%.2f" % one for one in outages + ([time.monotonic() - since] if since else [])))
            """;

    private final String service;
    private final Process client;
    private final BufferedReader said;

    /** Returns when the service, which runs {@link #SERVER} at this address, has answered. */
    public OutageMeter(Station outside, String service, String address) {
        this.service = service;
        try {
            client = outside.start("python3", "-c", CLIENT, address);
            said = client.inputReader();
            assertThat(said.readLine()).as("the client's first answer").isEmpty();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Ends the measurement. The whole outage in the report of a walk must be the measured one, within a second. */
    public void assertAgreesWith(String report) {
        close();
        String outages = said.lines().findFirst().orElseThrow();
        double measured = Pattern.compile("\\S+").matcher(outages).results()
                .mapToDouble(found -> Double.parseDouble(found.group())).sum();
        double reported = Pattern.compile("(?m)^" + service + " +([0-9.]+) s ").matcher(report).results().findFirst()
                .map(found -> Double.parseDouble(found.group(1))).orElse(0.0);
        System.out.printf("outage: reported %.1f s, measured %.2f s [%s]%n", reported, measured, outages);
        assertThat(reported).as("measured [%s]%n%s", outages, report).isCloseTo(measured, within(1.0));
    }

    @Override
    public void close() {
        try {
            client.getOutputStream().close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
