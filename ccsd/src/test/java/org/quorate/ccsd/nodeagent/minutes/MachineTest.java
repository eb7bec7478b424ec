package org.quorate.ccsd.nodeagent.minutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.Trace;
import org.quorate.event.store.LastWords;
import org.quorate.system.Paths;

/** The files in which a machine tells about itself. */
class MachineTest {
    private static final long END = 1_900_000_000_000L;

    @TempDir
    private Path root;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    /** The record ends at 0 s after an hour, and the machine boots at 100 s. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        pstore       | sys/fs/pstore/dmesg-erst-1           | 1    | Kernel panic - not syncing: OOM | 1 PANIC OOM
        a later part | sys/fs/pstore/dmesg-efi-2            | 1    | Panic#1 Part2                   | 1 PANIC
        moved        | var/lib/systemd/pstore/1/2/dmesg.txt | 101  | Kernel panic - not syncing: OOM | 0 PANIC OOM
        kdump        | var/crash/2030/vmcore-dmesg.txt      | 30   | Kernel panic - not syncing: OOM | 0 PANIC OOM
        kdump's oops | var/crash/2030/vmcore-dmesg.txt      | 30   | [ 71.2] BUG: NULL               | 0 PANIC BUG: NULL
        only a dump  | var/crash/203001/dump.203001         | 30   | KDUMP                           | 0 PANIC
        Debian's     | var/crash/203001/dmesg.203001        | 43   | [ 79.3] BUG: NULL               | 0 PANIC BUG: NULL
        compressed   | var/crash/203001/dump.203001.xz      | 57   | 7zXZ                            | 0 PANIC
        an old dump  | var/crash/203001/dump.203001         | -900 | KDUMP                           | none
        a program's  | var/crash/_usr_bin_vim.0.crash       | 1    | Oops: 0002                      | none
        an old panic | var/lib/systemd/pstore/dmesg-efi-1   | -900 | Kernel panic - not syncing: OOM | none
        an oops      | sys/fs/pstore/dmesg-efi-1            | -30  | Oops#1 Part1                    | -30 OOPS
        undated oops | var/lib/systemd/pstore/dmesg.txt     | 101  | Oops#1 Part1                    | none
        SysRq b      | sys/fs/pstore/dmesg-efi-1            | 1    | Emergency#1 Part1               | none
        """)
    void findsOnlyTheCrashOfTheLastBoot(String story, String file, int seconds, String text, String expected)
            throws IOException {
        Files.setLastModifiedTime(write(file, text + "\n"), FileTime.fromMillis(END + 1000L * seconds));

        var crash = new CrashRecords(new Paths(root))
                .crash(Sample.outside(new Sample.Run(1, 1, END - 3_600_000), END), END + 100_000, END + 110_000);

        assertThat(crash.map(one -> ((one.atMillis() - END) / 1000 + " " + ((Noticed) one.event()).trace() + " "
                + ((Noticed) one.event()).detail()).strip()).orElse("none")).isEqualTo(expected);
    }

    @Test
    void namesTheWatchdogThatHasFired() throws IOException {
        write("sys/class/watchdog/watchdog0/bootstatus", "2\n");
        write("sys/class/watchdog/watchdog1/bootstatus", "32\n");

        assertThat(new CrashRecords(new Paths(root)).watchdogResets(END)).singleElement()
                .satisfies(one -> assertThat(((Noticed) one.event()).subjects()).containsExactly("watchdog1"));
    }

    @Test
    void theReasonOfAResetIsReadOnce() throws IOException {
        write("var/lib/cluster/last-words", "1 1900000000000 reset-for-stop /data cannot be unmounted\n");
        var words = new LastWords(new Paths(root));

        assertThat(words.take().orElseThrow().event())
                .isEqualTo(Noticed.of(Trace.RESET_FOR_STOP, "/data cannot be unmounted"));
        assertThat(words.take()).isEmpty();
    }

    @Test
    void strainIsWhatHasHappenedSinceTheLastReading() throws IOException {
        var gauges = new Gauges(new Paths(root));
        assertThat(gauges.strain()).as("of a kernel without the files").isEqualTo(Strain.NONE);
        assertThat(gauges.missing()).isPresent();
        write("proc/stat", "cpu  100 0 100 700 0 0 0 100 50 0\ncpu0 1 2 3\n");
        write("proc/vmstat", "pgfault 9\noom_kill 5\n");
        gauges.strain();
        write("proc/stat", "cpu  130 0 100 730 0 0 0 140 90 0\ncpu0 1 2 3\n");
        write("proc/vmstat", "pgfault 9\noom_kill 7\n");
        write("proc/pressure/memory", "some avg10=61.20 avg60=3.00 avg300=0.00 total=1\n");

        assertThat(gauges.strain()).isEqualTo(new Strain(40, 0, 61, 0, 2));
        assertThat(gauges.missing()).isEmpty();
    }
}
