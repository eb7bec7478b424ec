package org.quorate.daemon;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.config.logging.LogPriority;
import org.quorate.config.logging.LogSettings;
import org.quorate.system.LogAccess;
import org.quorate.system.Paths;
import org.quorate.system.SystemLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a daemon's log goes: standard error in the foreground, and what {@code <logging>} says. Nobody who logs waits
 * for any of these: each has a {@link QueuedAppender}.
 */
public final class Logs {
    /** How long the end of a process waits for its last lines. */
    private static final Duration LAST_LINES = Duration.ofSeconds(1);

    private static String name = "";
    private static Paths files = Paths.ofSystem();
    private static boolean foreground;
    private static boolean debug;
    private static LogSettings inUse;
    /** Those in use now, and those before them, which may still have something to write. */
    private static volatile List<QueuedAppender> appenders = List.of();

    private Logs() {}

    /** The log of a daemon that does not know its configuration yet. */
    static void begin(String daemon, Paths paths, boolean inForeground, boolean withDebug) {
        name = daemon;
        files = paths;
        foreground = inForeground;
        debug = withDebug;
        // To the file alone until the configuration is known: it may not want the system's log.
        use(new LogSettings(false, true, "daemon", LogPriority.INFO, LogPriority.INFO,
                "/var/log/cluster/" + daemon + ".log", false));
        // In a thread of its own, because the disk may hang.
        Thread.ofPlatform().daemon().name("log-access").start(() -> restrict(paths.logFolder()));
    }

    private static void restrict(Path folder) {
        try {
            LogAccess.restrictFolder(folder);
        } catch (IOException failed) {
            if (Files.isReadable(folder)) {
                LoggerFactory.getLogger(Logs.class).warn("cannot close {} to other users: {}; run chmod -R o= on it",
                        folder, failed.toString());
            }
        }
    }

    /** Switches debug messages on or off. */
    public static synchronized void toggleDebug() {
        var settings = inUse;
        debug = !debug;
        inUse = null;
        use(settings);
    }

    /** Whether a person at the terminal sees the log. */
    static boolean onStandardError() {
        return foreground;
    }

    /** Takes over what the configuration says; also when a new version comes into use. */
    public static synchronized void use(LogSettings settings) {
        // Without a beginning this is no daemon of its own: the log is that of the program around it.
        if (name.isEmpty() || settings.equals(inUse)
                || !(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            return;
        }
        inUse = settings;
        context.reset();
        var fileLevel = debug || settings.debug() ? Level.DEBUG : level(settings.logfilePriority());
        var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        // Whoever connects to a port and talks nonsense is worth no line.
        context.getLogger("org.jgroups.blocks.cs").setLevel(Level.ERROR);
        // A node without a link is told so by cmand itself.
        context.getLogger("org.jgroups.stack.Configurator").setLevel(Level.ERROR);
        // Netty probes the platform at start and logs every miss with a stack trace.
        context.getLogger("io.netty").setLevel(Level.WARN);
        context.getLogger("org.quorate").setLevel(
                fileLevel.isGreaterOrEqual(Level.INFO) ? Level.INFO : Level.DEBUG);
        var fresh = Stream.of(
                        foreground ? toStandardError(settings) : null,
                        settings.toLogfile() ? inFile(settings, fileLevel) : null,
                        settings.toSyslog() ? inSyslog(settings) : null)
                .filter(each -> each != null)
                .toList();
        appenders = Stream.concat(fresh.stream(), appenders.stream().filter(QueuedAppender::busy)).toList();
        for (var appender : fresh) {
            appender.setContext(context);
            appender.start();
            root.addAppender(appender);
        }
    }

    /** Waits until what was logged is written; for a second at most, as a log may hang. */
    public static void flush() {
        long end = System.nanoTime() + LAST_LINES.toNanos();
        appenders.forEach(each -> each.flush(Duration.ofNanos(end - System.nanoTime())));
    }

    private static QueuedAppender toStandardError(LogSettings settings) {
        var format = new LogFormat(name);
        var appender = new QueuedAppender("stderr", event -> System.err.write(format.encode(event)));
        appender.addFilter(new ClassicLines.Without());
        if (settings.toSyslog() && standardErrorIsJournal()) {
            // The journal gets the other lines through syslog, with their priority.
            appender.addFilter(new Below(level(settings.syslogPriority())));
        }
        return appender;
    }

    /** The variable alone does not tell, since it is inherited; see {@code JOURNAL_STREAM} in systemd.exec(5). */
    private static boolean standardErrorIsJournal() {
        try {
            var file = Files.readAttributes(Path.of("/proc/self/fd/2"), "unix:dev,ino");
            return (file.get("dev") + ":" + file.get("ino")).equals(System.getenv("JOURNAL_STREAM"));
        } catch (IOException closed) {
            return false;
        }
    }

    private static QueuedAppender inFile(LogSettings settings, Level least) {
        var appender = new QueuedAppender("file", new LogFile(files.at(settings.logfile()), new LogFormat(name)));
        appender.addFilter(from(least));
        return appender;
    }

    private static QueuedAppender inSyslog(LogSettings settings) {
        var appender = new QueuedAppender("syslog", new ToSyslog(SystemLog.facility(settings.syslogFacility())));
        appender.addFilter(new ClassicLines.Without());
        appender.addFilter(from(level(settings.syslogPriority())));
        return appender;
    }

    /** syslog has more priorities than daemons use: what asks for a graver one than error gets errors. */
    private static Level level(LogPriority priority) {
        return switch (priority) {
            case EMERG, ALERT, CRIT, ERROR -> Level.ERROR;
            case WARNING -> Level.WARN;
            case NOTICE, INFO -> Level.INFO;
            case DEBUG -> Level.DEBUG;
        };
    }

    private static ThresholdFilter from(Level least) {
        var filter = new ThresholdFilter();
        filter.setLevel(least.levelStr);
        filter.start();
        return filter;
    }

    private static final class Below extends Filter<ILoggingEvent> {
        private final Level limit;

        Below(Level limit) {
            this.limit = limit;
        }

        @Override
        public FilterReply decide(ILoggingEvent event) {
            return event.getLevel().isGreaterOrEqual(limit) ? FilterReply.DENY : FilterReply.NEUTRAL;
        }
    }

    private static final class ToSyslog implements LogSink {
        private final int facility;
        private boolean open;

        ToSyslog(int facility) {
            this.facility = facility;
        }

        @Override
        public void write(ILoggingEvent event) {
            if (!open) {
                SystemLog.open(name, facility);
                open = true;
            }
            SystemLog.write(priority(event.getLevel()), event.getFormattedMessage());
        }

        private static int priority(Level level) {
            return switch (level.toInt()) {
                case Level.ERROR_INT -> 3;
                case Level.WARN_INT -> 4;
                case Level.INFO_INT -> 6;
                default -> 7;
            };
        }
    }
}
