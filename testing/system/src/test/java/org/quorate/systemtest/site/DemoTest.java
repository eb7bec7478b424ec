package org.quorate.systemtest.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.Demo;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The demo as {@code ./quorate demo} starts it, but without that script's build, which would replace the tree. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trio")
class DemoTest {
    @Test
    void showsTheReadmesTimelineAndEndsByAskingWhy(@TempDir Path folder) throws Exception {
        String told = withNode1First(play(folder));

        assertThat(withoutTimes(told)).contains(withoutTimes(timelineOfReadme()));
        assertThat(told).containsSubsequence("service:web moves from node1 to node2",
                        "node1 lost its power and was fenced.", "web moved to node2", "The client noticed nothing.",
                        "web has stopped on node2, and answers from node1.", "How long the client waited",
                        "Why was node1 rebooted?", "node2# quorate node why node1", "Cause: daemon-failed")
                .doesNotContain("failed to fence").doesNotContainPattern("\\bam(cluster)?\\d");
    }

    private static String play(Path folder) throws IOException, InterruptedException {
        Needs.tree();
        Needs.namespaces(Site.Plan.shop(Build.HOME).userNamespace());
        Path output = folder.resolve("output");
        Process demo = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC", "-Xmx64m", "-Dquorate.source=" + Build.HOME,
                "-Dquorate.claim=" + folder.resolve("claim"),
                "-cp", Build.TREE.resolve("usr/lib/quorate/quorate-dist.jar").toString(), Demo.class.getName(), "demo")
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertThat(demo.waitFor(15, TimeUnit.MINUTES) && demo.exitValue() == 0)
                    .withFailMessage("the demo has not finished well:%n%s", Files.readString(output)).isTrue();
        } finally {
            demo.destroy();
        }
        return Files.readString(output);
    }

    /** Either node may be the first to run the service. */
    private static String withNode1First(String told) {
        return told.contains("2. node1 loses its power") ? told : Pattern.compile("node[12]").matcher(told)
                .replaceAll(name -> name.group().equals("node1") ? "node2" : "node1");
    }

    private static String timelineOfReadme() throws IOException {
        return Pattern.compile("(?s)2\\. node1 loses its power\n.*?The client waited .*?\n")
                .matcher(Files.readString(Build.HOME.resolve("README.md"))).results().findFirst().orElseThrow().group();
    }

    private static String withoutTimes(String text) {
        return text.replaceAll("\\d+\\.\\d s", "TIME").replaceAll("(?m)^ +", "");
    }
}
