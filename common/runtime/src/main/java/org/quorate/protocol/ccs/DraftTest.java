package org.quorate.protocol.ccs;

import java.util.List;
import java.util.stream.Stream;

/**
 * The result of one member's readiness tests for a cluster.conf that is not in force.
 *
 * @param untested why some tests have no result; else empty
 */
public record DraftTest(String node, List<Fault> faults, String untested, List<DraftProbe> probes,
        List<Remark> remarks) {
    /**
     * Something that the verdict would warn of.
     *
     * @param service     empty if it concerns fencing
     * @param line        for people; it names the node
     * @param blocksStart whether the service could not start on this node
     * @param isNew       whether the active cluster.conf does not have this fault
     * @param essential   whether a resource names what a node lives on; no option lets a new one of these pass
     */
    public record Fault(String service, String line, boolean blocksStart, boolean isNew, boolean essential) {
        /** Any other fault. */
        public Fault(String service, String line, boolean blocksStart, boolean isNew) {
            this(service, line, blocksStart, isNew, false);
        }
    }

    /**
     * An agent's word on what new values mean to its running resource.
     *
     * @param restart whether the text names a setting that only a restart applies
     */
    public record Remark(String service, boolean restart, String text) {}

    /** A result without remarks. */
    public DraftTest(String node, List<Fault> faults, String untested, List<DraftProbe> probes) {
        this(node, faults, untested, probes, List.of());
    }

    public DraftTest {
        remarks = List.copyOf(remarks);
        faults = List.copyOf(faults);
        probes = List.copyOf(probes);
    }

    /** These results, and further ones of the same member. */
    public DraftTest and(DraftTest more) {
        return new DraftTest(node, Stream.concat(faults.stream(), more.faults.stream()).distinct().toList(),
                untested.isEmpty() ? more.untested : untested,
                Stream.concat(probes.stream(), more.probes.stream()).toList(),
                Stream.concat(remarks.stream(), more.remarks.stream()).distinct().toList());
    }

    /** A member that has tested nothing. */
    public static DraftTest none(String node, String why) {
        return new DraftTest(node, List.of(), why, List.of());
    }
}
