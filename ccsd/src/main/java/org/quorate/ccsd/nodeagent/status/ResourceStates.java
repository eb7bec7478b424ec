package org.quorate.ccsd.nodeagent.status;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ccsd.nodeagent.Peers;
import org.quorate.ccsd.nodeagent.SparingRounds;
import org.quorate.ccsd.nodeagent.TimedRound;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.redaction.Withheld;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The states of all resources, each from the rgmanager of the node that holds it. Any thread may ask. */
public final class ResourceStates {
    private static final Duration LIMIT = Duration.ofSeconds(3);
    /** How long users other than root get the same answer again. */
    private static final Duration REST = Duration.ofSeconds(1);
    private static final MemberRequest.ResourcesQuery QUERY = new MemberRequest.ResourcesQuery();

    private final Paths paths;
    private final String self;
    private final Peers peers;
    private final SparingRounds<MemberReply.Resources> shared = new SparingRounds<>(REST);

    ResourceStates(Paths paths, String self, Peers peers) {
        this.paths = paths;
        this.self = self;
        this.peers = peers;
    }

    /** Those that this node holds. */
    public MemberReply.Resources own() {
        return new MemberReply.Resources(local().stream().filter(one -> one.node().equals(self)).toList());
    }

    /** Asks the holders among these members. The resources of one that does not answer stay unknown. */
    public MemberReply.Resources all(List<String> members) {
        var local = local();
        var holders = local.stream().map(ResourceFact::node).distinct()
                .filter(node -> members.contains(node) && !node.equals(self)).toList();
        var answers = new TimedRound(LIMIT).ofEach(holders, node -> peers.ask(node, QUERY, LIMIT));
        var units = byUnit(local.stream());
        byUnit(answers.values().stream().flatMap(Optional::stream).flatMap(one -> one.all().stream()))
                .forEach(units::replace);
        return new MemberReply.Resources(units.values().stream().flatMap(List::stream).toList());
    }

    /** As {@link #all} for any user. However often it is called, the members get a rest between two rounds. */
    public MemberReply.Resources shared(List<String> members) {
        return shared.recent(() -> new MemberReply.Resources(all(members).all().stream().map(Withheld::from).toList()));
    }

    private static Map<List<String>, List<ResourceFact>> byUnit(Stream<ResourceFact> resources) {
        return resources.collect(Collectors.groupingBy(one -> List.of(one.service().text(), one.node()),
                LinkedHashMap::new, Collectors.toList()));
    }

    private List<ResourceFact> local() {
        try {
            return new LocalDaemon<>(paths.socket("rgmanager"), RgProtocol.LOCAL, "ccsd")
                    .ask(new RgRequest.ResourcesQuery(), LIMIT)
                    .map(RgReply.Resources::all).orElse(List.of());
        } catch (IOException | RefusedException silent) {
            return List.of();
        }
    }
}
