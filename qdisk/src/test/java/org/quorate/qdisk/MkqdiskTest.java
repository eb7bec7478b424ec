package org.quorate.qdisk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.qdisk.disk.DeviceScan;
import org.quorate.qdisk.disk.DiskLayout;
import org.quorate.qdisk.disk.SharedDisk;
import org.quorate.system.Paths;
import org.quorate.system.Version;

/** mkqdisk on files that stand for the block devices below a root of the test. */
class MkqdiskTest {
    @TempDir
    private Path root;
    private Path disk;
    private String out;
    private String err;

    @BeforeEach
    void oneDevice() throws IOException {
        disk = device("sdb");
    }

    @Test
    void createsAndListsInTheFormatOfRhcs() throws IOException {
        var link = Files.createSymbolicLink(Files.createDirectories(root.resolve("dev/disk/by-id")).resolve("x"), disk);
        assertThat(run("y", "-c DISK -l one")).isZero();
        assertThat(out).startsWith("mkqdisk v" + Version.NUMBER + "\n\nWriting new quorum disk label 'one' to " + disk)
                .contains("; proceed [N/y] ? ").endsWith("Initializing status block for node 16...\n");

        assertThat(run("", "-L")).isZero();
        assertThat(out).contains(link + ":\n" + disk + ":\n\tMagic:                eb7a62c2\n"
                        + "\tLabel:                one\n")
                .containsPattern("\tCreated: {14}[A-Z][a-z]{2} [A-Z][a-z]{2} [ \\d]\\d [\\d:]{8} \\d{4}\n\tHost: {17}")
                .endsWith("\tKernel Sector Size:   512\n\tRecorded Sector Size: 512\n\n");
        assertThat(run("", "-f one")).isZero();
        assertThat(run("", "-f two")).isEqualTo(255);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
        n  | -c DISK -l q       | 0   | Good thinking.
        '' | -c DISK -l q       | 0   | Good thinking.
        y  | -c DISK            | 1   | Both a device and a label are required
        y  | -d                 | 1   | usage: mkqdisk -L
        y  | -x                 | 1   | invalid option
        y  | -c DISK -l LONG    | 1   | a label has 1 to 127 bytes
        y  | -c DISK -l q extra | 1   | unexpected argument extra
        y  | -L                 | 255 | no quorum disk found
        y  | -c ROOT/none -l q  | 255 | does not exist
        y  | -c ROOT -l q       | 255 | is not a block device
        y  | -c ROOT/small -l q | 255 | is too small
        """)
    void writesNothingUnlessAllIsRight(String answer, String arguments, int status, String message) throws IOException {
        var small = Files.writeString(root.resolve("small"), "data");
        assertThat(run(answer, arguments.replace("LONG", "x".repeat(128)))).isEqualTo(status);
        assertThat(out + err).contains(message);
        assertThat(err.lines()).hasSizeLessThan(2);
        assertThat(Files.readAllBytes(disk)).isEqualTo(new byte[DiskLayout.MIN_BYTES]);
        assertThat(small).hasContent("data");
    }

    @Test
    void overwritesAnotherClustersDiskOnlyByForce() throws IOException {
        var conf = Files.createDirectories(root.resolve("etc/cluster")).resolve("cluster.conf");
        Files.writeString(conf, "<cluster name='theirs'/>");
        run("y", "-c DISK -l q");
        var before = Files.readAllBytes(disk);
        Files.writeString(conf, "<cluster name='ours'/>");

        assertThat(run("y", "-c DISK -l q")).isEqualTo(255);
        assertThat(err).contains("quorum disk of cluster theirs");
        assertThat(disk).hasBinaryContent(before);
        assertThat(run("y", "-F -c DISK -l q")).isZero();
    }

    @Test
    void aLabelMustNameOneDiskButThePathsOfAMultipathDeviceDoNotCount() throws IOException {
        run("y", "-c DISK -l q");
        var second = device("dm-0");
        assertThat(run("y", "-c " + second + " -l q")).isEqualTo(255);
        assertThat(err).contains(disk + " already has the label 'q'");

        Files.write(second, Files.readAllBytes(disk));
        assertThatThrownBy(() -> DeviceScan.of(new Paths(root)).only("q")).hasMessageStartingWith("2 matches found");
        Files.createDirectories(root.resolve("sys/class/block/sdb/holders/dm-0"));
        assertThat(DeviceScan.of(new Paths(root)).only("q")).isEqualTo(second);
    }

    @Test
    void namesADiskOfRhcsAndConvertsItOnlyWhenTold() throws IOException {
        var bytes = ByteBuffer.allocate(DiskLayout.MIN_BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(0, 0x00DEBB1E)
                .order(ByteOrder.BIG_ENDIAN).putInt(32, 0xEB7A62C2).putInt(36, 0x389FABC4).putLong(40, 1236073211)
                .put(48, "oldhost".getBytes(UTF_8)).put(176, "old".getBytes(UTF_8)).putInt(296, 512).array();
        Files.write(disk, bytes);

        assertThat(run("", "-f old")).isZero();
        assertThat(out).contains("oldhost", " 2009\n", "Red Hat Cluster Suite");
        assertThatThrownBy(() -> SharedDisk.open(disk, "c")).hasMessageContaining("mkqdisk -c " + disk + " -l old");
        run("n", "-c DISK -l old");
        assertThat(out).contains("holds the Red Hat Cluster Suite quorum disk 'old'");
        assertThat(disk).hasBinaryContent(bytes);
        assertThat(run("y", "-c DISK -l old")).isZero();
        SharedDisk.open(disk, "c").close();
    }

    private Path device(String name) throws IOException {
        Files.createDirectories(root.resolve("sys/class/block").resolve(name));
        return Files.write(Files.createDirectories(root.resolve("dev")).resolve(name), new byte[DiskLayout.MIN_BYTES]);
    }

    private int run(String answer, String arguments) {
        var output = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        var words = arguments.replace("DISK", disk.toString()).replace("ROOT", root.toString()).split(" ");
        int status = Mkqdisk.run(List.of(words), new Paths(root), new ByteArrayInputStream(answer.getBytes(UTF_8)),
                new PrintStream(output, true, UTF_8), new PrintStream(errors, true, UTF_8));
        out = output.toString(UTF_8);
        err = errors.toString(UTF_8);
        return status;
    }
}
