package org.quorate.rgmanager.core.central;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.RecoveryNote;
import org.quorate.rgmanager.core.placement.Targets;
import org.quorate.rgmanager.core.placement.Tracks;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.time.Moment;

/** Members that do at once what they are ordered to, or refuse as they were told; all is written down. */
final class CentralFixture implements MasterView {
    private final ServiceConfiguration configuration;
    final Map<ServiceName, ServiceRecord> records = new LinkedHashMap<>();
    final Map<Integer, Presence> away = new LinkedHashMap<>();
    private final Targets targets = new Targets(this, new Tracks());
    final SortedSet<ServiceName> halted = new TreeSet<>();
    final List<ServiceName> recoverLater = new ArrayList<>();
    final BuiltInRules rules;
    private final Map<String, ServiceResult> refusals = new LinkedHashMap<>();
    private final Consumer<String> trace;
    List<Integer> online = List.of();
    List<Integer> exiting = List.of();
    boolean locked;
    String answer = "";

    CentralFixture(ServiceConfiguration configuration, Consumer<String> trace) {
        this.configuration = configuration;
        this.trace = trace;
        configuration.services().forEach(s -> records.put(s, ServiceRecord.unwritten(s)));
        rules = new BuiltInRules(this, recoverLater::contains);
    }

    void refuse(int node, ServiceName service, ServiceResult result) {
        refusals.put(node + " " + service, result);
    }

    /** Carries out what is to be done; gives the code, 0 where a script is answered. */
    int carryOut(EventStep first) {
        EventStep step = first;
        while (true) {
            switch (step) {
                case EventStep.Over(int code) -> {
                    return code;
                }
                case EventStep.Reply(var line) -> {
                    answer = line;
                    return 0;
                }
                case EventStep.Then(var next) -> step = next.get();
                case EventStep.Pause(Duration length, var then) -> {
                    trace.accept("  waits " + length.toSeconds() + " s");
                    step = then.get();
                }
                case EventStep.Say(var loudness, var line, var then) -> {
                    trace.accept("  says " + loudness.name().toLowerCase(Locale.ROOT) + ": " + line);
                    step = then.get();
                }
                case EventStep.Order order -> {
                    var result = obey(order);
                    trace.accept("  " + nameOf(order.member()) + ": " + order.request().words() + " " + order.service()
                            + (order.target() == 0 ? "" : " to " + nameOf(order.target()))
                            + (result == ServiceResult.SUCCESS ? "" : " - " + result));
                    step = order.then().apply(new Answer(result, 0, ""));
                }
            }
        }
    }

    private ServiceResult obey(EventStep.Order order) {
        var service = order.service();
        var told = refusals.get(order.member() + " " + service);
        if (told != null && order.request() != ServiceRequest.STOP) {
            return told;
        }
        if (!online.contains(order.member())) {
            return ServiceResult.NO_NODE;
        }
        var record = records.get(service);
        switch (order.request()) {
            case START_REMOTE -> {
                boolean alone = policy(service).exclusive() || configuration.services().stream()
                        .anyMatch(s -> ownerOf(s) == order.member() && policy(s).exclusive());
                if (alone && writtenLoad(order.member()) > 0) {
                    return ServiceResult.EXCLUSIVE;
                }
                records.put(service, record.released().ownedBy(order.member()).in(ServiceState.STARTED, 1));
            }
            case STOP, STOP_USER -> records.put(service, record.released().in(ServiceState.STOPPED, 1));
            case DISABLE -> records.put(service, record.released().in(
                    isOnline(record.owner()) || record.owner() == 0 ? ServiceState.DISABLED : ServiceState.STOPPED, 1));
            case MIGRATE -> records.put(service, record.released().ownedBy(order.target()));
            case FREEZE -> records.put(service, record.flagged(true, false));
            case UNFREEZE -> records.put(service, record.flagged(false, false));
            default -> throw new AssertionError(order.request());
        }
        return ServiceResult.SUCCESS;
    }

    @Override
    public ServiceConfiguration configuration() {
        return configuration;
    }

    @Override
    public Targets targets() {
        return targets;
    }

    @Override
    public boolean isStartDue(ServiceName service) {
        return record(service).is(ServiceState.STOPPED) && !halted.contains(service);
    }

    @Override
    public void halt(ServiceName service) {
        halted.add(service);
    }

    @Override
    public RecoveryNote note(ServiceName service) {
        return halted.contains(service) ? new RecoveryNote(Intent.STOP, false, null, 0) : RecoveryNote.NONE;
    }

    @Override
    public int self() {
        return 1;
    }

    @Override
    public List<Integer> online() {
        return online.stream().filter(n -> !exiting.contains(n)).toList();
    }

    @Override
    public Presence presence(int node) {
        return online.contains(node) ? Presence.ONLINE : away.getOrDefault(node, Presence.GONE);
    }

    @Override
    public boolean quorate() {
        return true;
    }

    @Override
    public boolean locked() {
        return locked;
    }

    @Override
    public boolean ending() {
        return false;
    }

    @Override
    public ServiceRecord record(ServiceName service) {
        return records.getOrDefault(service, ServiceRecord.unwritten(service));
    }

    @Override
    public boolean central() {
        return true;
    }

    @Override
    public Moment now() {
        return Moment.START;
    }

    @Override
    public long wallSeconds() {
        return 0;
    }
}
