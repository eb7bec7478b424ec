package org.quorate.tools.pacemaker.resource;

import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.output.Tag;

/** Converts a {@code ClusterMon} resource that sends mail. */
public final class Notification {
    private static final Pattern RECIPIENT =
            Pattern.compile("(?:^|\\s)(?:--mail-to[=\\s]|-T)\\s?[\"']?(\\w[\\w.+-]{0,63}(?:@[\\w.-]{1,253})?)");

    private Notification() {}

    /** The {@code notify} that mails to the same address; empty for any other resource. */
    public static Optional<Tag> of(Resource primitive) {
        var match = RECIPIENT.matcher(primitive.parameters().get("extra_options").orElse(""));
        return primitive.agent().isOcf("ClusterMon") && match.find()
                ? Optional.of(new Tag("notify").set("mail", match.group(1)).from(primitive.origin()))
                : Optional.empty();
    }
}
