package org.quorate.rgmanager.core.agreement;

import java.util.function.Function;
import org.quorate.rgmanager.core.agreement.GroupMessage.Report;

/** A part of a report that grows with the cluster, and that most managers have alike. */
public enum ReportPart {
    KNOWN, RECORDS, DECIDED, ATTRIBUTES;

    /** A report without any content. */
    static final Report EMPTY =
            new Report(false, null, null, null, null, false, 0, 0, null, null, 0, false, null, null);

    /** A report that has this part of another, and nothing else. */
    Report of(Report whole) {
        return assemble(EMPTY, part -> part == this ? whole : EMPTY);
    }

    /** A report that has each part from its source, and all else from {@code rest}. */
    static Report assemble(Report rest, Function<ReportPart, Report> source) {
        return new Report(rest.fresh(), source.apply(KNOWN).known(), source.apply(RECORDS).records(), rest.running(),
                rest.busy(), rest.locked(), rest.lockings(), rest.wallSeconds(), rest.unhandled(),
                source.apply(DECIDED).decided(), rest.rules(), rest.maintained(),
                source.apply(ATTRIBUTES).attributes(), rest.failbacks());
    }
}
