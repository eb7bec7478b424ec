package org.quorate.tools.admin.walk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.event.ClusterEvent.WalkChanged;
import org.quorate.event.store.EventRecorder;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Table;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkReport;

/** What the driver says: in its log, in the record of events, and to the commands that watch. */
final class DriverLog implements Walk.Progress {
    private static final int LONGEST_LINE = 600;
    private static final int MOST_WAITING = 1000;
    private static final Duration FLUSH_LIMIT = Duration.ofMillis(50);
    /** The log's disk may hang. Its lines are dropped then, and no step waits. */
    private static final ExecutorService WRITER = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_WAITING), Thread.ofPlatform().daemon().name("log").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private final EventRecorder recorder;
    private final Journal journal;
    private final UnaryOperator<String> scrub;
    private volatile String waiting = WalkNote.AT_WORK;

    DriverLog(Paths paths, Journal journal, UnaryOperator<String> scrub) {
        recorder = EventRecorder.ofCommand(paths);
        this.journal = journal;
        this.scrub = scrub;
    }

    static void line(String text) {
        String line = ClockText.local().numeric(System.currentTimeMillis() / 1000) + " " + Table.printable(text);
        WRITER.execute(() -> System.out.println(line));
    }

    /** A line just before the end of the process. */
    static void lastLine(String text) {
        line(text);
        flush();
    }

    /** Waits a moment for the lines to be written. */
    static void flush() {
        CompletableFuture.runAsync(System.out::flush, WRITER)
                .completeOnTimeout(null, FLUSH_LIMIT.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    static WalkChanged event(Journal journal, WalkChanged.Stage stage, String node, String text) {
        return new WalkChanged(journal.mode().patches() ? "patch" : "drill", stage, node, text,
                journal.terms().map(Journal.Terms::by).orElse(""),
                stage == WalkChanged.Stage.FINISHED && journal.isAborted());
    }

    /** The last line that the present step has written about its wait. */
    String waiting() {
        return waiting;
    }

    /** Takes the place of the standard error, on which every wait says what it waits for. */
    PrintStream waits() {
        return new PrintStream(OutputStream.nullOutputStream(), true, UTF_8) {
            @Override
            public void println(String text) {
                String clean = Table.printable(scrub.apply(text).strip());
                line(clean);
                waiting = clean.isEmpty() ? WalkNote.AT_WORK
                        : clean.substring(0, Math.min(clean.length(), LONGEST_LINE));
            }

            @Override
            public void println(Object text) {
                line(scrub.apply(String.valueOf(text)).strip());
            }
        };
    }

    @Override
    public void begins(int index) {
        waiting = WalkNote.AT_WORK;
        line(journal.inWords(index));
    }

    @Override
    public void ended(int index) {
        var end = journal.ending(index).orElseThrow();
        var step = journal.step(index);
        line("  " + (ReportText.word(end.outcome()) + " " + end.detail()).strip());
        if (end.outcome() != Journal.Outcome.SKIPPED) {
            recorder.recordNow(event(journal, WalkChanged.Stage.STEP, step.node(), step.words() + ", "
                    + ReportText.word(end.outcome())));
        }
    }

    void over() {
        var end = Conclusion.of(journal);
        String outages = WalkReport.of(journal, 0).byService().entrySet().stream().limit(20)
                .map(one -> " " + Names.shortName(one.getKey()) + " was down for "
                        + ReportText.seconds(Math.max(1, ReportText.total(one.getValue()))) + ".")
                .collect(Collectors.joining());
        String text = end.message() + (end.message().endsWith(".") ? "" : ".");
        line(text + outages);
        // The record has the outages already, by the steps of the services.
        recorder.recordNow(event(journal, end.result() == Conclusion.Result.FAILED ? WalkChanged.Stage.FAILED
                : WalkChanged.Stage.FINISHED, "", text));
    }
}
