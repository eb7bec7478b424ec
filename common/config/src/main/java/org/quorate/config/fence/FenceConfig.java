package org.quorate.config.fence;

import java.time.Duration;
import org.quorate.config.schema.SchemaSection;
import org.quorate.config.xml.Section;

/**
 * The fence domain: the section {@code fence_daemon}.
 *
 * @param postJoinDelay wait before fencing nodes absent at start
 * @param postFailDelay wait before fencing a node that failed
 * @param cleanStart    whether nodes absent at start are taken to be off
 * @param overridePath  where an administrator says that a node is off; below the root of {@code Paths}
 * @param overrideTime  pause between failed rounds, in which that is heard
 * @param raceDelay     how long one of two nodes waits, so that they do not fence each other; our own addition
 */
public record FenceConfig(Duration postJoinDelay, Duration postFailDelay, boolean cleanStart, String overridePath,
        Duration overrideTime, Duration raceDelay) {
    /**
     * How long a majority that has just booted waits for a node that has power. It leaves half a minute for the
     * fencing, so that a node that hangs keeps services down for five minutes.
     */
    public static final Duration COLD_START_WAIT = Duration.ofSeconds(270);

    public static FenceConfig of(Section daemon) {
        SchemaSection values = SchemaSection.of(daemon);
        values.check("skip_undefined");
        values.delay("fence_check_delay");
        return new FenceConfig(values.delay("post_join_delay"), values.delay("post_fail_delay"),
                values.flag("clean_start"), values.text("override_path"), values.delay("override_time"),
                values.time("race_delay", Duration.ofSeconds(5)));
    }
}
