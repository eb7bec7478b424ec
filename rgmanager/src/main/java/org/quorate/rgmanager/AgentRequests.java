package org.quorate.rgmanager;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.AttributeClient;
import org.quorate.rgmanager.core.attribute.AgentView;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.crm.ClusterAccess;
import org.quorate.rgmanager.crm.Snapshot;

/** Carries the crm commands of agents to the core, and its answers back. */
final class AgentRequests implements ClusterAccess {
    private final Consumer<ServicesEvent> eventQueue;
    private final AtomicLong clients = new AtomicLong();
    private final Map<Long, CompletableFuture<ServicesEffect.AnswerAgent>> open = new ConcurrentHashMap<>();

    AgentRequests(Consumer<ServicesEvent> eventQueue) {
        this.eventQueue = eventQueue;
    }

    /** The core answers. */
    void answer(ServicesEffect.AnswerAgent answer) {
        open.remove(answer.client()).complete(answer);
    }

    private ServicesEffect.AnswerAgent ask(Optional<NodeAttribute> write) {
        long client = clients.incrementAndGet();
        var answer = new CompletableFuture<ServicesEffect.AnswerAgent>();
        open.put(client, answer);
        eventQueue.accept(new ServicesEvent.AgentAsked(client, write));
        return answer.join();
    }

    @Override
    public Snapshot snapshot() {
        var view = ask(Optional.empty()).view();
        var names = view.nodes();
        return new Snapshot(names.getOrDefault(view.self(), ""), view.quorate(),
                names.keySet().stream().map(id -> new Snapshot.Node(id, names.get(id), view.members().contains(id)))
                        .toList(),
                view.attributes().stream().filter(one -> one.node() == 0 || names.containsKey(one.node()))
                        .map(one -> new Snapshot.Attribute(names.getOrDefault(one.node(), ""), one.name(),
                                one.forever(), one.value())).toList(),
                view.resources().stream().map(one -> new Snapshot.Instance(one.resource(), one.agent(),
                        names.get(one.node()), one.promoted(), one.failed())).toList());
    }

    /** The names of the members whose rgmanager takes part. */
    List<String> managers() {
        var view = ask(Optional.empty()).view();
        return view.managers().stream().filter(view.nodes()::containsKey).map(view.nodes()::get).toList();
    }

    /** The attribute of a node, or without one, of the cluster; empty if it is not set. */
    String value(String node, String name) {
        return snapshot().attributes().stream().filter(one -> one.node().equals(ownerOf(node))
                        && one.name().equals(name) && (!one.node().isEmpty() || one.forever() == node.isEmpty()))
                .map(Snapshot.Attribute::value).findFirst().orElse("");
    }

    /** Sets the attribute that {@link #value} reads, or deletes it. Only that of the cluster is stored. */
    boolean set(String node, String name, String value) {
        return write(ownerOf(node), name, node.isEmpty(), Optional.of(value).filter(text -> !text.isEmpty()));
    }

    private static String ownerOf(String node) {
        return node.equals(AttributeClient.PASSING) ? "" : node;
    }

    @Override
    public boolean write(String node, String name, boolean forever, Optional<String> value) {
        var id = node.isEmpty() ? Optional.of(0) : idOf(node, ask(Optional.empty()).view());
        return id.isPresent() && ask(Optional.of(NodeAttribute.of(id.get(), name, forever, value))).written();
    }

    @Override
    public void ban(String resource, String node) {
        ask(Optional.empty()).view().resources().stream().filter(one -> one.resource().equals(resource)).findFirst()
                .ifPresent(one -> write(node, AttributeNames.ban(one.service()), false, Optional.of("1")));
    }

    private static Optional<Integer> idOf(String node, AgentView view) {
        return view.nodes().keySet().stream().filter(id -> view.nodes().get(id).equals(node)).findFirst();
    }
}
