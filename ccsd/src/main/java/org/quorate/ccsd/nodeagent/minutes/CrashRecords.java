package org.quorate.ccsd.nodeagent.minutes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.Recorded;
import org.quorate.event.Trace;
import org.quorate.system.Paths;

/** What the machine knows of the end of its last boot: the kernel's saved messages, and its watchdogs' status. */
record CrashRecords(Paths paths) {
    private static final String DUMPS = "var/crash";
    /** pstore, where systemd-pstore moves it, and kdump's folder. */
    private static final List<String> FOLDERS = List.of("sys/fs/pstore", "var/lib/systemd/pstore", DUMPS);
    private static final int DEEPEST = 3;
    private static final int MOST_FILES = 64;
    private static final int TAIL_BYTES = 64 * 1024;
    /** The record of a crash is dated by whole seconds, and the last sample may be some seconds older or newer. */
    private static final long LEAD_MILLIS = 60_000;
    /** pstore begins each part with the reason of the dump, and keeps only the last messages. */
    private static final Pattern PANIC = Pattern.compile("Kernel panic - not syncing: ?(.{0,200})");
    private static final Pattern PANIC_PART = Pattern.compile("(?m)^Panic#\\d+ Part\\d+");
    private static final Pattern OOPS_PART = Pattern.compile("(?m)^Oops#\\d+ Part\\d+");
    /** An oops starts kdump's kernel before it comes to a panic. These lines tell of it; the first has the reason. */
    private static final Pattern OOPS = Pattern.compile(
            "((?:\\bBUG: |kernel BUG at |general protection fault|Unable to handle kernel |Oops: ).{0,200})");
    /** So much text before the last of those lines may belong to the same oops. */
    private static final int OOPS_CHARACTERS = 1000;
    /** The names that Debian's and Red Hat's kdump give to a dump and its messages, also unfinished or compressed. */
    private static final Pattern DUMP = Pattern.compile("((dump|dmesg)\\.[0-9]+|dump-incomplete)(\\.\\w+)?|vmcore.*");
    private static final int WDIOF_CARDRESET = 0x20;

    /**
     * A crash that ended the run of this sample. An older file belongs to an earlier boot, or to this machine's host.
     *
     * @param bootedMillis the beginning of the present boot
     */
    Optional<Recorded> crash(Sample last, long bootedMillis, long nowMillis) {
        long from = Math.max(last.run().beganMillis(), last.wallMillis() - LEAD_MILLIS);
        var found = FOLDERS.stream().flatMap(folder -> files(paths.at(folder).toFile(), DEEPEST))
                .filter(file -> hasMessages(file) || isOfDump(file))
                .filter(file -> file.lastModified() >= from && file.lastModified() <= nowMillis + LEAD_MILLIS)
                .limit(MOST_FILES).flatMap(file -> crash(file, last.wallMillis(), bootedMillis).stream()).toList();
        // Of the parts of one dump, only one has the reason.
        return found.stream().min(Comparator.comparing((Recorded one) -> ((Noticed) one.event()).trace())
                .thenComparing(one -> ((Noticed) one.event()).detail().isEmpty()));
    }

    private static boolean hasMessages(File file) {
        return file.getName().contains("dmesg") || file.getName().startsWith("console-");
    }

    private boolean isOfDump(File file) {
        return file.toPath().startsWith(paths.at(DUMPS)) && DUMP.matcher(file.getName()).matches();
    }

    private Optional<Recorded> crash(File file, long endMillis, long bootedMillis) {
        String text = hasMessages(file) ? tail(file) : "";
        long written = file.lastModified();
        var reason = PANIC.matcher(text);
        boolean named = reason.find();
        if (named || PANIC_PART.matcher(text).find() || isOfDump(file)) {
            // kdump writes only when its own kernel has booted, which can be minutes after the crash.
            boolean datedByCrash = written < bootedMillis && !isOfDump(file);
            return Optional.of(new Recorded("", datedByCrash ? Math.max(written, endMillis) : endMillis,
                    Noticed.of(Trace.PANIC, named ? reason.group(1).strip() : lastOops(text))));
        }
        // A kernel may outlive an oops by days, so a copy that has lost its date says nothing.
        return written < bootedMillis && OOPS_PART.matcher(text).find()
                ? Optional.of(new Recorded("", written, Noticed.of(Trace.OOPS, ""))) : Optional.empty();
    }

    private static String lastOops(String messages) {
        var lines = OOPS.matcher(messages).results().toList();
        return lines.stream().filter(line -> line.start() >= lines.getLast().start() - OOPS_CHARACTERS).findFirst()
                .map(line -> line.group(1).strip()).orElse("");
    }

    private static Stream<File> files(File folder, int depth) {
        return list(folder).flatMap(file -> file.isFile() ? Stream.of(file)
                : depth > 1 ? files(file, depth - 1) : Stream.empty());
    }

    /** Without links, and without the files of other users: on some systems, all may write to {@code /var/crash}. */
    private static Stream<File> list(File folder) {
        return entries(folder).filter(file -> {
            try {
                return !Files.isSymbolicLink(file.toPath()) && Files.getOwner(file.toPath())
                        .equals(Files.getOwner(folder.toPath()));
            } catch (IOException gone) {
                return false;
            }
        });
    }

    private static Stream<File> entries(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Arrays::stream).sorted();
    }

    private static String tail(File file) {
        try (var in = new RandomAccessFile(file, "r")) {
            byte[] bytes = new byte[TAIL_BYTES];
            in.seek(Math.max(0, in.length() - TAIL_BYTES));
            return new String(bytes, 0, Math.max(0, in.read(bytes)), UTF_8);
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** The watchdogs that say they have caused this boot of the kernel. Many drivers never do. */
    List<Recorded> watchdogResets(long bootedMillis) {
        var resets = new ArrayList<Recorded>();
        entries(paths.at("sys/class/watchdog").toFile()).forEach(device -> {
            String status = tail(new File(device, "bootstatus")).strip();
            if (status.matches("[0-9]{1,9}") && (Integer.parseInt(status) & WDIOF_CARDRESET) != 0) {
                resets.add(new Recorded("", bootedMillis, new Noticed(Trace.WATCHDOG_RESET, 0, false,
                        List.of(device.getName()), tail(new File(device, "identity")).strip())));
            }
        });
        return resets;
    }
}
