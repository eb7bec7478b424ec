package org.quorate.rgmanager.notice;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.quorate.agents.NotifyPrograms;
import org.quorate.rgmanager.agent.OutputExcerpt;
import org.quorate.rgmanager.core.state.ServicesEffect.Notify;
import org.quorate.rgmanager.core.trigger.Recipient;
import org.quorate.system.ChildProcess;
import org.quorate.system.Shortage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs what tells people of events. Each recipient has a thread of its own, so that it hears of one thing after the
 * other and nobody else waits for it: a service least of all.
 */
public final class Notifier implements Closeable {
    /** What one recipient may be behind. Who is slower than the cluster for so long hears of the rest in the log. */
    private static final int MOST = 100;
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);

    private final NotifyPrograms programs;
    private final Map<Recipient, ThreadPoolExecutor> threads = new ConcurrentHashMap<>();

    /**
     * Nobody is told of anything.
     *
     * @param root below which sendmail is looked for
     */
    public Notifier(Path root) {
        programs = new NotifyPrograms(root);
    }

    /** Tells, some time. */
    public void tell(Notify notice) {
        for (var recipient : notice.recipients()) {
            try {
                threads.computeIfAbsent(recipient, Notifier::thread)
                        .execute(() -> tell(recipient, notice.variables()));
            } catch (RejectedExecutionException full) {
                LOG.warn("{} is {} notifications behind; dropping: {}", nameOf(recipient), MOST,
                        notice.variables().get("event_text"));
            }
        }
    }

    private static ThreadPoolExecutor thread(Recipient recipient) {
        var one = new ThreadPoolExecutor(1, 1, IDLE.toSeconds(), TimeUnit.SECONDS, new LinkedBlockingQueue<>(MOST),
                Thread.ofPlatform().daemon().name("notify-", 1).factory());
        one.allowCoreThreadTimeOut(true);
        return one;
    }

    private static String nameOf(Recipient recipient) {
        return recipient.program().or(recipient::mail).orElse("nobody");
    }

    private void tell(Recipient recipient, Map<String, String> variables) {
        recipient.program().ifPresent(program -> run(List.of(program), variables, "", recipient.limit()));
        recipient.mail().ifPresent(to -> mail(to, variables, recipient.limit()));
    }

    private void mail(String to, Map<String, String> variables, Duration limit) {
        try {
            var sendmail = programs.sendmail().orElseThrow(() -> new IOException(NotifyPrograms.SENDMAIL
                    + " does not exist; install a mail transfer agent, or use the program attribute of <notify>"));
            // By -t the addresses are text as well, and no option.
            run(List.of(sendmail.toString(), "-i", "-t"), Map.of(), EventMail.of(to, variables), limit);
        } catch (IOException failed) {
            LOG.warn("cannot send mail to {}: {}: {}", to, failed.getMessage(), variables.get("event_text"));
        }
    }

    private static void run(List<String> words, Map<String, String> variables, String input, Duration limit) {
        String name = words.getFirst();
        try {
            if (!Files.isExecutable(Path.of(name))) {
                throw new IOException(Files.exists(Path.of(name)) ? "it is not executable; chmod +x it"
                        : "it does not exist");
            }
            var builder = new ProcessBuilder(words).redirectErrorStream(true);
            builder.environment().clear();
            builder.environment().put("PATH", PATH);
            builder.environment().putAll(variables);
            await(name, Shortage.outlast(name, limit, () -> ChildProcess.start(builder)), input, limit);
        } catch (IOException failed) {
            LOG.warn("notification by {}: {}", name, failed.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void await(String name, ChildProcess child, String input, Duration limit)
            throws InterruptedException {
        child.copyOutputTo(new OutputExcerpt(line -> LOG.info("notification by {}: {}", name, line)));
        child.feed(input, gone -> LOG.debug("notification by {}: cannot write its input: {}", name, gone.getMessage()));
        var status = child.await(limit);
        if (status.isEmpty()) {
            LOG.warn("notification by {}: timed out after {} s, killed", name, limit.toSeconds());
            return;
        }
        if (status.getAsInt() != 0) {
            LOG.warn("notification by {}: exit status {}", name, status.getAsInt());
        }
        // Only sendmail, which gets input, may go on in the background.
        if (input.isEmpty()) {
            child.killAndWait();
        }
    }

    /** Ends all that still run, and tells nothing more. */
    @Override
    public void close() {
        threads.values().forEach(ThreadPoolExecutor::shutdownNow);
    }
}
