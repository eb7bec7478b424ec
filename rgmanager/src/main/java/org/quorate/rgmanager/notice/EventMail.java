package org.quorate.rgmanager.notice;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A mail about an event, as {@code sendmail -t} takes it. No other class names the mail library, so that only the
 * first mail loads it.
 */
final class EventMail {
    private static final int LONGEST_LINE = 900;

    private EventMail() {}

    /**
     * Writes one.
     *
     * @param to        addresses with a blank or comma between them
     * @param variables of the event
     */
    static String of(String to, Map<String, String> variables) throws IOException {
        String line = plain(variables.getOrDefault("event_text", ""));
        var text = new StringBuilder(line + "\n\n");
        variables.forEach((name, value) -> {
            if (!name.equals(name.toUpperCase(Locale.ROOT)) && !name.equals("event_text")) {
                text.append(name).append('=').append(plain(value)).append('\n');
            }
        });
        var bytes = new ByteArrayOutputStream();
        try {
            var mail = empty();
            mail.setHeader("To", Stream.of(plain(to).split("[ ,;]+")).filter(address -> !address.isEmpty())
                    .collect(Collectors.joining(", ")));
            // The library leaves ASCII as it is, and a reader would decode what looks like an encoded word.
            mail.setSubject((plain(variables.getOrDefault("cluster_name", "")) + ": " + line).replace("=?", "= ?"),
                    UTF_8.name());
            mail.setText(text.toString(), UTF_8.name());
            mail.setHeader("Auto-Submitted", "auto-generated");
            mail.setHeader("Content-Transfer-Encoding", "8bit");
            mail.writeTo(bytes);
        } catch (MessagingException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
        // sendmail takes the line ends of this machine.
        return bytes.toString(UTF_8).replace("\r\n", "\n");
    }

    private static MimeMessage empty() {
        var settings = new Properties();
        // Otherwise each letter of an address would be cut to one byte.
        settings.setProperty("mail.mime.allowutf8", "true");
        return new MimeMessage(Session.getInstance(settings)) {
            /** Left to sendmail: the library would ask a name server for this machine's name. */
            @Override
            protected void updateMessageID() {}
        };
    }

    private static String plain(String text) {
        String line = text.replaceAll("\\p{Cntrl}+", " ").strip();
        return line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "..." : line;
    }
}
