package org.quorate.qdisk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.quorate.cli.CommandLine;
import org.quorate.qdisk.disk.DiskHeader;
import org.quorate.system.Paths;
import org.quorate.system.Version;

/** The command that creates and lists quorum disks, mkqdisk(8). */
public final class Mkqdisk {
    private static final int WRONG_USAGE = 1;
    private static final int FAILED = 255;
    private static final String USAGE = "usage: mkqdisk -L | -f <label> | -c <device> -l <label>";
    private static final String OPTIONS = """
              -L           list all quorum disks
              -f <label>   list the quorum disks with this label
              -c <device>  make this device a quorum disk, after asking
              -l <label>   the label for -c
              -F           with -c: also overwrite the disk of another cluster
              -d           with -L or -f: also show the nodes' status blocks
              -V           print the version
              -h, --help   print this text
            """;

    private Mkqdisk() {}

    /** Runs it. */
    public static void main(String[] args) {
        System.exit(run(List.of(args), Paths.ofSystem(), System.in, System.out, System.err));
    }

    static int run(List<String> args, Paths paths, InputStream in, PrintStream out, PrintStream err) {
        out.print("mkqdisk v" + Version.NUMBER + "\n\n");
        var line = CommandLine.read("Lf:c:l:FdVh", List.of(new CommandLine.LongOption("help", 'h', false)), args);
        var mistake = line.mistake().map(Exception::getMessage)
                .or(() -> line.words().stream().findFirst().map(word -> "unexpected argument " + word))
                .or(() -> line.value('l').filter(label -> !isLabel(label)).map(_ -> "a label has 1 to "
                        + DiskHeader.MAX_TEXT_BYTES + " bytes and no control characters"));
        if (mistake.isPresent()) {
            err.println("mkqdisk: " + mistake.get() + "; see mkqdisk -h");
            return WRONG_USAGE;
        }
        try {
            if (line.has('h')) {
                out.print(USAGE + " [-d]\n" + OPTIONS);
            } else if (line.has('L') || line.has('f')) {
                new DiskListing(paths, out, err).print(line.value('f'), line.value('c').map(Path::of), line.has('d'));
            } else if (line.has('c') && line.has('l')) {
                new DiskCreation(paths, in, out).create(Path.of(line.value('c').orElseThrow()),
                        line.value('l').orElseThrow(), line.has('F'));
            } else if (!line.has('V')) {
                out.println(line.has('c') || line.has('l') ? "Both a device and a label are required" : USAGE);
                return WRONG_USAGE;
            }
            return 0;
        } catch (IOException failed) {
            err.println("mkqdisk: " + failed.getMessage());
            return FAILED;
        }
    }

    private static boolean isLabel(String label) {
        return !label.isEmpty() && label.getBytes(UTF_8).length <= DiskHeader.MAX_TEXT_BYTES
                && label.chars().noneMatch(Character::isISOControl);
    }
}
