package org.quorate.rgmanager.notice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.rgmanager.core.state.ServicesEffect.Notify;
import org.quorate.rgmanager.core.trigger.EventTrigger.Subject;
import org.quorate.rgmanager.core.trigger.Recipient;
import org.quorate.testing.HungStorage;

/** Real programs that are told of events, well behaved and not. */
class NotifierTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private Path root;
    private final Notifier notifier = new Notifier(Path.of("/"));

    @AfterEach
    void close() {
        notifier.close();
    }

    private String program(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text.replace("ROOT", root.toString()) + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return file.toString();
    }

    private static Notify notice(Recipient recipient, String line) {
        return new Notify(List.of(recipient), new TreeMap<>(Map.of("event_text", line, "cluster_name", "shop",
                "service_name", "service:web", "EVENT_NODE", "2")));
    }

    private static Recipient program(String path, int seconds) {
        return new Recipient(new Subject.Any(), Optional.of(path), Optional.empty(), Duration.ofSeconds(seconds));
    }

    private String content(String file) throws IOException {
        return Files.exists(root.resolve(file)) ? Files.readString(root.resolve(file)) : "";
    }

    @ParameterizedTest
    @ValueSource(strings = {"HANG; exit", "HANG & sleep 0.1"})
    void aProcessThatCannotBeKilledDoesNotHoldUpTheNextNotice(String first) throws Exception {
        try (var storage = new HungStorage(root)) {
            var recipient = program(program("told", "if [ $event_text = first ]; then "
                    + first.replace("HANG", storage.touch()) + "; else touch ROOT/second; fi"), 1);
            notifier.tell(notice(recipient, "first"));
            notifier.tell(notice(recipient, "second"));
            await().atMost(SOON).until(() -> Files.exists(root.resolve("second")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"service:web is failed", "$(touch ROOT/owned) `touch ROOT/owned`; touch ROOT/owned",
            "süß \"quoted\" 'too' \\n"})
    void treatsUserSuppliedNamesAsText(String line) throws Exception {
        String text = line.replace("ROOT", root.toString());
        notifier.tell(notice(program(program("told", "printf '%s' \"$event_text|$service_name\" > ROOT/part;"
                + " mv ROOT/part ROOT/out"), 20), text));
        await().atMost(SOON).until(() -> Files.exists(root.resolve("out")));
        assertThat(content("out")).isEqualTo(text + "|service:web");
        assertThat(root.resolve("owned")).doesNotExist();
    }

    @Test
    void killsAHungRecipientWithoutDelayingOthers() throws Exception {
        var hangs = program(program("hangs", "sleep 1000 & echo $! > ROOT/child; wait"), 1);
        notifier.tell(notice(hangs, "first"));
        notifier.tell(notice(program(program("well", "echo \"$event_text\" >> ROOT/heard"), 20), "second"));
        await().atMost(SOON).until(() -> content("heard").equals("second\n") && content("child").endsWith("\n"));
        long child = Long.parseLong(content("child").strip());
        await().atMost(SOON).until(() -> ProcessHandle.of(child).filter(ProcessHandle::isAlive).isEmpty());
    }

    @Test
    void mailGoesThroughTheMachinesOwnSendmail() throws Exception {
        program("usr/sbin/sendmail", "echo \"$@\" > ROOT/options; cat > ROOT/part; mv ROOT/part ROOT/mail");
        var local = new Notifier(root);
        local.tell(notice(new Recipient(new Subject.Any(), Optional.empty(),
                Optional.of("root\nBcc:all, -oQ/tmp ops@example.org \u010Aem@example.org"), Duration.ofSeconds(20)),
                "dienst:süß\nBcc: everybody@example.org"));
        await().atMost(SOON).until(() -> Files.exists(root.resolve("mail")));
        local.close();
        assertThat(content("options")).isEqualTo("-i -t\n");
        var headers = content("mail").substring(0, content("mail").indexOf("\n\n")).lines().toList();
        assertThat(headers).contains("To: root, Bcc:all, -oQ/tmp, ops@example.org, \u010Aem@example.org",
                "Auto-Submitted: auto-generated");
        assertThat(headers).noneMatch(header -> header.startsWith("Bcc"));
        try (var in = Files.newInputStream(root.resolve("mail"))) {
            var mail = new MimeMessage(null, in);
            assertThat(mail.getSubject()).startsWith("shop: dienst:süß");
            assertThat((String) mail.getContent()).startsWith("dienst:süß");
        }
        assertThat(content("mail")).contains("\nservice_name=service:web\n").doesNotContain("EVENT_NODE", "\r");
    }

    @Test
    void aNameThatLooksEncodedIsNotDecodedInTheSubject() throws Exception {
        String mail = EventMail.of("root", Map.of("cluster_name", "shop", "event_text", "=?UTF-8?Q?all_is_well?="));

        assertThat(new MimeMessage(null, new ByteArrayInputStream(mail.getBytes(UTF_8))).getSubject())
                .isEqualTo("shop: = ?UTF-8?Q?all_is_well?=");
    }
}
