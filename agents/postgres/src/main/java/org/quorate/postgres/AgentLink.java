package org.quorate.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.postgres.core.Call;
import org.quorate.postgres.core.archive.ArchiveRecord;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Password;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.step.Step;
import org.quorate.postgres.host.Proc;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/**
 * The conversation with the agent, in lines over two FIFOs. The agent runs as root, and does for the supervisor what
 * needs root or rgmanager.
 *
 * <p>The agent sends {@code call TOKEN ACTION INSTANCES FORMER_PASSWORD [CANDIDATE]}. The current password and two
 * attributes precede that as {@code password TEXT}, {@code settings TEXT} and {@code rules TEXT}, and so does
 * {@code allowed NODE...}. The supervisor replies with
 * {@code begin TOKEN}, and at last with {@code end RESULT PID [WHY]}. In between it may send {@code alive} and
 * {@code log LEVEL TEXT}, and these requests, which the agent answers with any lines and then {@code done STATUS}:
 * {@code read}, {@code put NODE ATTRIBUTE [VALUE]}, {@code store RECORD}, {@code archive RECORD},
 * {@code rewinding yes|no} and {@code addresses}.
 */
final class AgentLink {
    private static final String CALL = "call ";
    private static final List<String> VALUES = List.of("password", "settings", "rules", "allowed");
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    private final String resource;
    private final PrintStream out;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    /** A call that came while another was in progress. */
    private Optional<String> early = Optional.empty();
    /** The last of each of the {@link #VALUES} that the agent has sent. */
    private final Map<String, String> values = new ConcurrentHashMap<>();
    private Moment lastSent = Clock.MONOTONIC.now();

    /** The agent of the current call was killed, and the next one has come. */
    static final class Abandoned extends Exception {
        private static final long serialVersionUID = 1;
    }

    /**
     * A call of the agent.
     *
     * @param passwords none if the agent has not derived them this time
     */
    record Request(Call call, Map<Password, String> passwords, SharedSettings shared) {}

    AgentLink(String resource, InputStream in, OutputStream out) {
        this.resource = resource;
        this.out = new PrintStream(out, true, UTF_8);
        Thread.ofPlatform().daemon().name("agent").start(() ->
                new BufferedReader(new InputStreamReader(in, UTF_8)).lines().forEach(this::receive));
    }

    private void receive(String line) {
        var words = line.split(" ", 2);
        if (words.length == 2 && VALUES.contains(words[0])) {
            values.put(words[0], words[1]);
        } else {
            lines.add(line);
        }
    }

    /** The next call; empty if none comes in time. */
    Optional<Request> awaitCall(Duration limit) throws InterruptedException {
        String line = early.isPresent() ? early.get() : lines.poll(limit.toMillis(), TimeUnit.MILLISECONDS);
        early = Optional.empty();
        if (line == null || !line.startsWith(CALL)) {
            return Optional.empty();
        }
        var words = line.split(" ", 6);
        send("begin " + words[1]);
        var passwords = Optional.ofNullable(values.get("password")).filter(_ -> !words[4].equals("-"))
                .map(current -> Map.of(Password.FORMER, words[4], Password.CURRENT, current)).orElse(Map.of());
        var allowed = Stream.of(values.getOrDefault("allowed", "").split(" ")).filter(node -> !node.isEmpty()).toList();
        return Optional.of(new Request(new Call(Call.Action.valueOf(words[2]), words.length > 5 ? words[5].strip() : "",
                Integer.parseInt(words[3]), Clock.MONOTONIC.now(), allowed), passwords,
                SharedSettings.parse(values.getOrDefault("settings", ""), values.getOrDefault("rules", ""))));
    }

    /** Waits, and shows the agent that the call goes on. */
    void pause(Duration span) throws InterruptedException, Abandoned {
        if (!Clock.MONOTONIC.now().isBefore(lastSent.plus(HEARTBEAT))) {
            send("alive");
        }
        take(lines.poll(span.toNanos(), TimeUnit.NANOSECONDS));
    }

    private String take(String line) throws Abandoned {
        if (line != null && line.startsWith(CALL)) {
            early = Optional.of(line);
            throw new Abandoned();
        }
        return line;
    }

    /** Empty if rgmanager does not answer. */
    Optional<ClusterView> read() throws InterruptedException, Abandoned, IOException {
        var answer = ask("read");
        return answer.isEmpty() ? Optional.empty() : Optional.of(ViewText.parse(resource, answer.get()));
    }

    void put(ClusterView.Value value) throws IOException, InterruptedException, Abandoned {
        String name = value.attribute().nameFor(resource);
        order("put " + value.node() + " " + name + " " + value.text().substring(0, Math.min(value.text().length(),
                ViewText.LONGEST - name.length())), "cannot set " + name);
    }

    void store(PrimaryRecord record) throws IOException, InterruptedException, Abandoned {
        order("store " + record.text(), "the cluster has not stored the record");
    }

    void store(ArchiveRecord record) throws IOException, InterruptedException, Abandoned {
        order("archive " + record.text(), "the cluster has not stored the archive's progress");
    }

    /** The note is beside the data directory, since pg_rewind would remove it from there. */
    void noteRewinding(boolean begins) throws IOException, InterruptedException, Abandoned {
        order("rewinding " + (begins ? "yes" : "no"), "cannot note the rewind");
    }

    /** The addresses of the database's services, which a server may bind from now on wherever they are. */
    List<String> serviceAddresses() throws IOException, InterruptedException, Abandoned {
        return ask("addresses").orElseThrow(() -> new IOException("cannot set ip_nonlocal_bind, which a server needs"
                + " to listen on the service's address; set it yourself, or remove listen_addresses"));
    }

    void say(Step.Say say) {
        send("log " + (say.warning() ? "warning " : "notice ") + say.text());
    }

    /** rgmanager checks the instance as soon as the process exits. */
    void end(Step.Answer answer, Optional<Proc> process) {
        send("end " + answer.result() + " " + process.map(Proc::pid).orElse(0L) + " " + answer.why());
    }

    private void order(String request, String failure) throws IOException, InterruptedException, Abandoned {
        if (ask(request).isEmpty()) {
            throw new IOException(failure);
        }
    }

    private Optional<List<String>> ask(String request) throws InterruptedException, Abandoned {
        send(request);
        var answer = new ArrayList<String>();
        String line;
        while (!(line = take(lines.take())).startsWith("done ")) {
            answer.add(line);
        }
        return line.equals("done 0") ? Optional.of(answer) : Optional.empty();
    }

    private void send(String line) {
        byte[] bytes = (line.replaceAll("\\p{Cntrl}", " ") + "\n").getBytes(UTF_8);
        // In one write, so that it does not mix with the agent's own lines in that FIFO.
        out.write(bytes, 0, bytes.length);
        lastSent = Clock.MONOTONIC.now();
    }
}
