package org.quorate.health;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cli.ShortList;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.proof.Provable;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.Proof;
import org.quorate.protocol.rgmanager.ServiceState;

/** The members' proofs, and the notices of what has never worked with its present definition. */
record ProofFindings(List<MemberProbes> members) {
    /** The latest of each. */
    List<Proof> latest() {
        var times = new LinkedHashMap<Proof, Long>();
        members.forEach(member -> member.proofs().forEach(one -> times.merge(one.at(0), one.atMs(), Math::max)));
        return times.entrySet().stream().map(one -> one.getKey().at(one.getValue())).toList();
    }

    /** Any node may have witnessed a fencing, so that needs the word of all. */
    Stream<HealthProblem> notices(ClusterConfig config, List<ClusterStatus.Service> services,
            List<ClusterStatus.Instance> instances) {
        var telling = members.stream().filter(one -> !one.boot().isEmpty()).map(MemberProbes::node).toList();
        var needless = latest().stream().map(one -> one.at(0)).collect(Collectors.toCollection(HashSet::new));
        services.forEach(one -> needless.add(new Proof(Proof.SERVICE, one.name(), one.owner(), 0)));
        instances.stream().filter(one -> !one.canTakeOver())
                .forEach(one -> needless.add(new Proof(Proof.SERVICE, one.service(), one.node(), 0)));
        var running = services.stream().filter(one -> one.isRecordedAs(ServiceState.STARTED))
                .map(ClusterStatus.Service::name).collect(Collectors.toSet());
        var provable = new Provable(config);
        var notices = new ArrayList<HealthProblem>();
        for (String node : telling) {
            var never = provable.servicesOn(node).filter(one -> !needless.contains(one)).map(Proof::subject)
                    .filter(running::contains).collect(Collectors.partitioningBy(
                            name -> provable.service(name).filter(ServiceSettings::hasPrimary).isPresent(),
                            Collectors.mapping(ProblemKind::typed, Collectors.toList())));
            if (!never.get(false).isEmpty()) {
                notices.add(ProblemKind.SERVICE_UNPROVEN.ofCluster(node, ShortList.ofServices(never.get(false))));
            }
            if (!never.get(true).isEmpty()) {
                notices.add(ProblemKind.SERVICE_UNPROVEN.ofCluster(node, ShortList.ofServices(never.get(true)))
                        .advised(Remedy.TRY_SWITCHOVER));
            }
        }
        var unfenced = config.nodes().stream().filter(node -> !provable.resetsOf(node).allMatch(needless::contains))
                .map(NodeConfig::name).toList();
        if (!unfenced.isEmpty() && telling.size() > 1 && telling.containsAll(config.nodeNames())) {
            notices.add(ProblemKind.FENCING_UNPROVEN.ofCluster(ShortList.ofNodes(unfenced)));
        }
        return notices.stream();
    }
}
