package org.quorate.config.schema;

import java.time.Duration;
import org.quorate.config.xml.Range;
import org.quorate.config.xml.Section;

/** A top-level section of cluster.conf, read with the ranges, units and defaults that the schema gives it. */
public final class SchemaSection {
    // Not from Schema, which would also load all resource types into each daemon.
    private static final ElementRule CMAN = MembershipSections.cman();
    private static final ElementRule TOTEM = MembershipSections.totem();
    private static final ElementRule FENCE_DAEMON = ServiceSections.fenceDaemon();
    private static final ElementRule DLM = ServiceSections.dlm();
    private static final ElementRule RM = ServiceSections.rm();

    private final Section written;
    private final ElementRule rule;

    private SchemaSection(Section written, ElementRule rule) {
        this.written = written;
        this.rule = rule;
    }

    /** Reads {@code cman}, {@code totem}, {@code fence_daemon}, {@code dlm}, {@code gfs_controld} or {@code rm}. */
    public static SchemaSection of(Section written) {
        return new SchemaSection(written, switch (written.name()) {
            case "cman" -> CMAN;
            case "totem" -> TOTEM;
            case "fence_daemon" -> FENCE_DAEMON;
            case "dlm", "gfs_controld" -> DLM;
            case "rm" -> RM;
            default -> throw new IllegalArgumentException("no section " + written.name());
        });
    }

    public boolean flag(String attribute) {
        return written.flag(attribute, preset(attribute).equals("1"));
    }

    public Duration time(String attribute) {
        return time(attribute, presetTime(attribute));
    }

    /** A time whose default depends on other settings. */
    public Duration time(String attribute, Duration otherwise) {
        var number = written.number(attribute, range(attribute));
        return number.isPresent() ? unit(attribute).multipliedBy(number.getAsInt()) : otherwise;
    }

    /** A time for which a negative value is only a warning. */
    public Duration delay(String attribute) {
        return written.delay(attribute, presetTime(attribute));
    }

    public String text(String attribute) {
        return written.text(attribute).orElse(preset(attribute));
    }

    /** The default of a time. */
    public Duration presetTime(String attribute) {
        return unit(attribute).multipliedBy(Integer.parseInt(preset(attribute)));
    }

    /** Reports wrong values of flags and numbers that have no effect. */
    public void check(String... attributes) {
        for (String attribute : attributes) {
            if (ruleOf(attribute).type() instanceof ValueType.Flag) {
                flag(attribute);
            } else {
                written.number(attribute, range(attribute));
            }
        }
    }

    private AttributeRule ruleOf(String attribute) {
        return rule.attribute(attribute).orElseThrow();
    }

    private String preset(String attribute) {
        return ruleOf(attribute).preset().orElseThrow();
    }

    private Range range(String attribute) {
        var whole = (ValueType.Whole) ruleOf(attribute).type();
        return Range.of(whole.least(), whole.most());
    }

    private Duration unit(String attribute) {
        String unit = ((ValueType.Whole) ruleOf(attribute).type()).unit();
        return switch (unit) {
            case "ms" -> Duration.ofMillis(1);
            case "cs" -> Duration.ofMillis(10);
            case "s" -> Duration.ofSeconds(1);
            default -> throw new IllegalArgumentException(attribute + " is no time, but in " + unit);
        };
    }
}
