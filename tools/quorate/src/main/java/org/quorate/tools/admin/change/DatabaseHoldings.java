package org.quorate.tools.admin.change;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.postgres.Holdings;
import org.quorate.config.xml.Element;
import org.quorate.health.ClusterStatus;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.SwitchoverLoss;
import org.quorate.protocol.rgmanager.ServiceName;

/** The {@link Holdings} that the instances of the databases publish. */
record DatabaseHoldings(ActiveConfig active) {
    private static final String TYPE = "postgres";
    /** Three checks. */
    private static final Patience CHECK = new Patience(Duration.ofSeconds(10));
    /** A replica makes a copy in one check, and reports it in the next. */
    private static final int CHECKS_FOR_A_COPY = 2;

    /**
     * Waits for a check of each primary, so that a preview knows of a slot that was created a moment ago.
     *
     * @param services empty for all
     * @return the notes on the primaries that have not answered; empty if there was none to ask
     */
    Optional<Effect> refresh(List<ServiceName> services) throws IOException, InterruptedException {
        if (databasesIn(active.config().root()).findAny().isEmpty()) {
            return Optional.empty();
        }
        var status = active.status();
        var effects = new ArrayList<Effect>();
        for (var primary : status.instances().stream().filter(one -> one.primary() && isChecked(one, status)
                && (services.isEmpty() || services.contains(ServiceName.parse(one.service())))).toList()) {
            for (String attribute : attributesOf(primary.service())) {
                effects.add(refresh(attribute, primary, status));
            }
        }
        return effects.stream().reduce(Effect::and);
    }

    /** The losses of the databases that a failure moves. */
    List<SwitchoverLoss> lostIn(Prediction failure) throws IOException {
        var losses = new ArrayList<SwitchoverLoss>();
        for (var moved : failure.services().stream().filter(one -> one.is(Fate.MOVES) && !one.instances().isEmpty())
                .toList()) {
            for (String attribute : attributesOf(moved.service())) {
                read(moved.from(), attribute).ifPresent(own -> losses.add(new SwitchoverLoss(
                        ServiceName.parse(moved.service()), own.sole(), own.unlogged(), "", List.of())));
            }
        }
        return losses;
    }

    private static Stream<Element> databasesIn(Element element) {
        return element.name().equals(TYPE) ? Stream.of(element)
                : element.children().stream().flatMap(DatabaseHoldings::databasesIn);
    }

    private static boolean isChecked(ClusterStatus.Instance instance, ClusterStatus status) {
        return status.services().stream().noneMatch(one -> one.name().equals(instance.service()) && one.frozen());
    }

    private List<String> attributesOf(String service) throws WrongInput {
        return databasesIn(active.draft().names().service(service))
                .map(use -> Holdings.attribute(use.attribute("ref", use.attribute("name", "")))).toList();
    }

    private Effect refresh(String attribute, ClusterStatus.Instance primary, ClusterStatus status)
            throws IOException, InterruptedException {
        if (!publishAnew(List.of(primary.node()), attribute)) {
            return Effect.NONE.noting("Note: the newest slots and unlogged tables of " + primary.service()
                    + " are not seen, because " + primary.node() + " has not finished a check");
        }
        var own = read(primary.node(), attribute).orElse(Holdings.NONE);
        for (int check = 0; check < CHECKS_FOR_A_COPY && !own.copied().isEmpty(); check++) {
            var behind = new ArrayList<String>();
            for (var one : status.instances()) {
                if (one.service().equals(primary.service()) && one.canTakeOver()
                        && read(one.node(), attribute).filter(theirs -> !own.missingIn(theirs).isEmpty()).isPresent()) {
                    behind.add(one.node());
                }
            }
            publishAnew(behind, attribute);
        }
        return Effect.NONE;
    }

    private Optional<Holdings> read(String node, String attribute) throws IOException {
        return Holdings.parse(active.orders().value(node, attribute));
    }

    /** Whether these nodes do so in time. One without the attribute is not waited for. */
    private boolean publishAnew(List<String> nodes, String attribute) throws IOException, InterruptedException {
        var orders = active.orders();
        for (String node : nodes) {
            String text = orders.value(node, attribute);
            if (!text.isEmpty()) {
                orders.setValue(node, attribute, Holdings.questioned(text));
            }
        }
        return CHECK.await(() -> {
            for (String node : nodes) {
                if (Holdings.isQuestioned(orders.value(node, attribute))) {
                    return Optional.of(node + " has yet to list the slots of its database");
                }
            }
            return Optional.empty();
        }).isEmpty();
    }
}
