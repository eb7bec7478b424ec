package org.quorate.protocol.ccs;

import java.util.List;
import java.util.Map;
import org.quorate.margin.Margin;
import org.quorate.protocol.fence.HeadStart;
import org.quorate.protocol.fence.MissingUnfence;
import org.quorate.protocol.fence.PassedTest;
import org.quorate.protocol.kernel.KernelReport;

/**
 * All that a member has found out about its own readiness.
 *
 * @param fenceTestedMillis wall-clock time of the oldest of its latest tests of fence devices; 0 if one is untested
 * @param untestable        the fence devices that those tests had to leave out, by name, each with the reason
 * @param platform          the settings of its operating system that will break it, each with the remedy
 * @param boot              differs after each reboot; empty if the member has not told its proofs
 * @param proofs            those that it has witnessed
 * @param passedTests       its latest tests of fence devices, if they have passed
 * @param essentials        the resources that name what a node lives on, by service
 * @param notUnfenced       those of its failed checks of fence devices that unfencing would end
 * @param headStarts        one if its next failure may start a fence race, else none
 * @param margins           the tightest of those that it has measured close to their limits
 * @param kernel            what is wrong with the lockspaces of its kernel
 * @param files             the state of the files of the services that it may run
 */
public record MemberProbes(NodeReadiness readiness, List<Obstacle> obstacles, long fenceTestedMillis,
        Map<String, String> untestable, List<String> platform, String boot, List<Proof> proofs,
        List<PassedTest> passedTests, List<NodeReadiness.Finding> essentials, List<MissingUnfence> notUnfenced,
        List<HeadStart> headStarts, List<Margin> margins, KernelReport kernel, List<ServiceFile.Summary> files) {
    /** The time of a member that has no fence device to test. */
    public static final long NO_DEVICES = Long.MAX_VALUE;

    public MemberProbes {
        obstacles = List.copyOf(obstacles);
        untestable = untestable == null ? Map.of() : untestable;
        platform = platform == null ? List.of() : platform;
        boot = boot == null ? "" : boot;
        proofs = proofs == null ? List.of() : proofs;
        passedTests = passedTests == null ? List.of() : passedTests;
        essentials = essentials == null ? List.of() : essentials;
        notUnfenced = notUnfenced == null ? List.of() : notUnfenced;
        headStarts = headStarts == null ? List.of() : headStarts;
        margins = margins == null ? List.of() : margins;
        kernel = kernel == null ? KernelReport.NONE : kernel;
        files = files == null ? List.of() : files;
    }

    /** A member without margins. */
    public MemberProbes(NodeReadiness readiness, List<Obstacle> obstacles, long fenceTestedMillis,
            Map<String, String> untestable, List<String> platform, String boot, List<Proof> proofs,
            List<PassedTest> passedTests, List<NodeReadiness.Finding> essentials, List<MissingUnfence> notUnfenced,
            List<HeadStart> headStarts) {
        this(readiness, obstacles, fenceTestedMillis, untestable, platform, boot, proofs, passedTests, essentials,
                notUnfenced, headStarts, List.of(), KernelReport.NONE, List.of());
    }

    /** A member that has not told its proofs. */
    public MemberProbes(NodeReadiness readiness, List<Obstacle> obstacles, long fenceTestedMillis,
            Map<String, String> untestable, List<String> platform) {
        this(readiness, obstacles, fenceTestedMillis, untestable, platform, "", List.of(), List.of(), List.of(),
                List.of(), List.of());
    }

    /** A member of which no more is known, because it does not answer. */
    public static MemberProbes only(NodeReadiness readiness) {
        return new MemberProbes(readiness, List.of(), 0, Map.of(), List.of());
    }

    /** The member's name. */
    public String node() {
        return readiness.node();
    }

    /** The same with another readiness. */
    public MemberProbes with(NodeReadiness other) {
        return new MemberProbes(other, obstacles, fenceTestedMillis, untestable, platform, boot, proofs, passedTests,
                essentials, notUnfenced, headStarts, margins, kernel, files);
    }

    /** These probes with the margins that are close to their limits. */
    public MemberProbes with(List<Margin> close) {
        return new MemberProbes(readiness, obstacles, fenceTestedMillis, untestable, platform, boot, proofs,
                passedTests, essentials, notUnfenced, headStarts, close, kernel, files);
    }

    /** These probes with a report on the kernel's lockspaces. */
    public MemberProbes with(KernelReport report) {
        return new MemberProbes(readiness, obstacles, fenceTestedMillis, untestable, platform, boot, proofs,
                passedTests, essentials, notUnfenced, headStarts, margins, report, files);
    }

    /** These probes with the state of the services' files. */
    public MemberProbes withFiles(List<ServiceFile.Summary> states) {
        return new MemberProbes(readiness, obstacles, fenceTestedMillis, untestable, platform, boot, proofs,
                passedTests, essentials, notUnfenced, headStarts, margins, kernel, states);
    }
}
