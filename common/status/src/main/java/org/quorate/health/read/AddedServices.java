package org.quorate.health.read;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;

/** The services that an update has just added. They are stopped until rgmanager has placed them, which is no alarm. */
final class AddedServices {
    private static final long GRACE_MS = 5000;

    /** When each service appeared; 0 for those of the first list. Empty before that list. */
    private Optional<Map<ServiceName, Long>> appeared = Optional.empty();

    /** Those of the next list that are new, and have not changed their state yet. */
    List<ServiceName> in(RgReply.Services list, long nowMs) {
        if (!list.ready()) {
            return List.of();
        }
        var since = new HashMap<ServiceName, Long>();
        list.services().forEach(one -> since.put(one.name(),
                appeared.map(known -> known.getOrDefault(one.name(), nowMs)).orElse(0L)));
        appeared = Optional.of(since);
        return list.services().stream().filter(one -> one.equals(ServiceRecord.unwritten(one.name())))
                .map(ServiceRecord::name).filter(name -> Math.abs(nowMs - since.get(name)) < GRACE_MS).toList();
    }
}
