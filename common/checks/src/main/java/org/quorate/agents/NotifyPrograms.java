package org.quorate.agents;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;

/**
 * The programs that carry notifications from this machine.
 *
 * @param root below which sendmail is looked for
 */
public record NotifyPrograms(Path root) {
    /** The usual place of the mail program. */
    public static final String SENDMAIL = "/usr/sbin/sendmail";

    /** The mail program, if one is installed. */
    public Optional<Path> sendmail() {
        return Stream.of(SENDMAIL, "/usr/lib/sendmail").map(path -> root.resolve(path.substring(1)))
                .filter(Files::isExecutable).findFirst();
    }

    /** Each program that a {@code notify} needs and this machine lacks, worded to follow "has no". */
    public List<String> missing(Element cluster) {
        var mounts = ClusterMounts.of(cluster);
        return cluster.children("rm").flatMap(rm -> rm.children("notify")).flatMap(notify -> Stream.concat(
                notify.attribute("mail").filter(mail -> !mail.isBlank() && sendmail().isEmpty())
                        .map(_ -> SENDMAIL + " for notifications (install a mail transfer agent)").stream(),
                notify.attribute("program").flatMap(ClusterMounts::absolute)
                        .filter(path -> !mounts.cover(path) && !Files.isExecutable(path))
                        .map(path -> "executable " + path + " for notifications").stream())).distinct().toList();
    }
}
