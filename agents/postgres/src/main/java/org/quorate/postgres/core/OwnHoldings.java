package org.quorate.postgres.core;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.config.postgres.Holdings;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Upkeep.Slot;

/** Derives an instance's {@link Holdings} from its inventory. */
final class OwnHoldings {
    private OwnHoldings() {}

    /** Empty if the server has not told its slots. A slot that PostgreSQL has invalidated is lost already. */
    static Optional<Holdings> of(Round round) {
        var inventory = round.facts.inventory();
        return inventory.slots().map(all -> {
            var usable = all.stream().filter(slot -> !slot.lost() && !Slots.isOwn(slot)).toList();
            if (!round.server().is(Server.Phase.PRIMARY)) {
                return ofReplica(round, usable);
            }
            var offered = Slots.offered(round, all);
            var names = usable.stream().collect(Collectors.partitioningBy(offered::contains,
                    Collectors.mapping(Slot::name, Collectors.toList())));
            return new Holdings(names.get(false), names.get(true), inventory.unlogged());
        });
    }

    /** A former primary may still have a logical slot of the same name, which is no copy. */
    private static Holdings ofReplica(Round round, List<Slot> slots) {
        var wanted = Holdings.parse(round.view().value(round.record().primary(), Attribute.HOLDINGS))
                .orElse(Holdings.NONE).copied();
        return new Holdings(List.of(), slots.stream().filter(slot -> slot.kind() == Upkeep.Kind.SYNCED
                        || slot.kind() == Upkeep.Kind.PHYSICAL && slot.restart() > 0
                        || Slots.isCopyOfUnused(round, slot)).map(Slot::name)
                .filter(wanted::contains).toList(), List.of());
    }
}
