package org.quorate.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.quorate.agents.Additions;
import org.quorate.agents.RmIndex;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.protocol.ccs.Proof;

/** What a cluster.conf has to prove, each with a fingerprint of its definition. */
public final class Provable {
    private final ClusterConfig config;
    private final RmIndex index;
    private final Map<String, ServiceSettings> services;

    /** For this file. */
    public Provable(ClusterConfig config) {
        this.config = config;
        index = new RmIndex(config.root().child("rm").orElse(config.root()));
        services = ServiceSettings.allOf(config.root());
    }

    /** A service's settings. */
    public Optional<ServiceSettings> service(String name) {
        return Optional.ofNullable(services.get(name));
    }

    /** The services whose failover domains allow a node. */
    public Stream<Proof> servicesOn(String node) {
        return services.values().stream().filter(one -> index.runsOn(Optional.of(node), one.definition()))
                .map(one -> new Proof(Proof.SERVICE, one.name(), node, 0));
    }

    /** The ways in which a node is fenced without a person. */
    public Stream<Proof> fencingOf(NodeConfig node) {
        return Stream.concat(IntStream.range(0, node.methods().size())
                .filter(at -> node.methods().get(at).isAutomatic())
                        .mapToObj(at -> new Proof(Proof.METHOD, Integer.toString(at + 1), node.name(), 0)),
                WatchdogConfig.of(config).map(_ -> new Proof(Proof.WATCHDOG, "", node.name(), 0)).stream());
    }

    /** Those of them that reset the node, and that a drill can therefore try. */
    public Stream<Proof> resetsOf(NodeConfig node) {
        return fencingOf(node).filter(way -> method(way).filter(node::isLeftRunningBy).isEmpty());
    }

    /** The method that a proof of that kind is about. */
    public Optional<FenceMethod> method(Proof proof) {
        return config.node(proof.node()).filter(_ -> proof.subject().matches("[1-9][0-9]{0,3}"))
                .flatMap(node -> node.methods().stream().skip(Integer.parseInt(proof.subject()) - 1L).findFirst());
    }

    /** Empty if the file has no such thing. A service's rules of placement and recovery are no part of it. */
    public Optional<String> fingerprint(Proof proof) {
        return switch (proof.kind()) {
            case Proof.SERVICE -> service(proof.subject()).map(one -> digest(index.parts(one.use()).stream()
                    .filter(part -> !List.of("service", "action").contains(part.name()))
                    .flatMap(part -> Additions.content(part).stream())));
            case Proof.METHOD -> method(proof).map(Provable::fingerprint);
            default -> WatchdogConfig.of(config).map(one -> digest(Stream.of(one.device(), one.timeout().toString())));
        };
    }

    /** It covers the passwords, so it never leaves its node. */
    static String fingerprint(FenceMethod method) {
        return digest(method.devices().stream().flatMap(device -> Stream.of(device.own(), device.shared()))
                .flatMap(settings -> settings.stream().map(one -> one.name() + "=" + one.value()).sorted()));
    }

    private static String digest(Stream<String> parts) {
        var sum = new CRC32();
        parts.forEachOrdered(part -> sum.update((part + "\0").getBytes(UTF_8)));
        return Long.toHexString(sum.getValue());
    }
}
