package org.quorate.tools.admin.change;

import java.io.IOException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.tools.ccs.UpdateEffect;
import org.quorate.tools.ccs.UpdateScope;
import org.quorate.wire.RefusedException;
import org.quorate.wording.Wording;

/** The effect of a valid draft on the running cluster: the members test it, and the predictor uses their results. */
record DraftEffect(ActiveConfig active, byte[] draft) {
    private static final Set<ServiceChange.Kind> OPERATED =
            EnumSet.of(ServiceChange.Kind.RESTARTED, ServiceChange.Kind.CHANGED, ServiceChange.Kind.STOPPED);

    /**
     * The judgement.
     *
     * @param dangerous whether ccsd takes the draft only if it is told to
     */
    record Judged(Effect effect, boolean dangerous, DraftFaults tests) {}

    Judged judge(List<Plan.Step> steps) throws IOException {
        var next = new Draft(draft).names();
        var lacks = dryRun();
        // A node whose mounts hang must not hold up its own drain.
        var faults = UpdateScope.changes(active.config().root(), next.root(), List.of("rm", "fencedevices"))
                ? DraftFaults.ask(active.paths(), draft, active.status()) : DraftFaults.NONE;
        faults.requireNoEssential();
        // The new faults would mostly be repeated by the list of missing programs.
        var tested = faults.added().isEmpty() ? new Effect(lacks, List.of(), List.of()).and(faults.effect(_ -> false))
                : faults.effect(disabledIn(next)::contains);

        var plan = new Plan(draft, steps, faults.lacking(), faults.probes());
        // A regular probe may find something while the prediction runs, so this is read before it.
        var seen = found();
        var predicted = predict(plan);
        var moving = predicted.preview().services().stream().filter(one -> OPERATED.contains(one.kind()))
                .map(ServiceChange::service).toList();
        // A service may stay where it is only because of a lack that has been repaired since.
        var probed = Stream.concat(moving.stream(), seen.stream().flatMap(one -> one.lacks().stream())
                .map(ServiceFacts.Lack::service)).distinct().toList();
        if (!probed.isEmpty()) {
            var probing = new Probing(active.paths());
            var databases = moving.isEmpty() ? Optional.<Effect>empty() : probing.ofDatabases(moving);
            tested = tested.and(probing.beforeStarts(probed)).and(databases.orElse(Effect.NONE));
            predicted = databases.isEmpty() && seen.isPresent() && seen.equals(found()) ? predicted : predict(plan);
        }
        var dangers = predicted.dangers().stream().map(Objection::of).toList();
        return new Judged(tested.and(new Effect(predicted.notices(), List.of(), dangers))
                .and(Effect.of(predicted.preview(), active.config())), !predicted.dangers().isEmpty(), faults);
    }

    /** The results of the members' probes and tests. */
    private record Found(List<Sighting> sightings, List<ServiceFacts.Lack> lacks) {}

    /** Empty if rgmanager does not answer, which the prediction reports. */
    private Optional<Found> found() {
        try {
            var facts = active.orders().facts();
            return Optional.of(new Found(facts.sightings(), facts.lacks()));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    private UpdateEffect predict(Plan plan) {
        return UpdateEffect.of(active.paths(), active.draft().bytes(), plan, Wording.QUORATE);
    }

    /** Asks whether all members would take the draft, and returns a warning for each program that one misses. */
    private List<String> dryRun() throws IOException {
        try (var ccsd = ActiveConfig.connect(active.paths())) {
            var lines = new GroupedLines();
            for (var verdict : ccsd.dryRun(draft).verdicts()) {
                if (!verdict.refusal().isEmpty()) {
                    throw new IOException(verdict.node() + " would refuse the update: " + verdict.refusal());
                }
                verdict.lacks().forEach(lack -> lines.add(verdict.node(), verdict.node() + " has no " + lack));
            }
            return lines.merged().map(line -> "Warning: " + line).toList();
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    /** The services that are disabled, or will be once they are added. */
    private Set<String> disabledIn(Names next) throws IOException {
        var status = active.status();
        var disabled = ServiceSettings.allOf(next.root()).values().stream()
                .filter(one -> !ServiceSettings.autostarts(one.definition().attribute("autostart", "1")))
                .map(ServiceSettings::name).collect(Collectors.toCollection(HashSet::new));
        status.services().forEach(one -> disabled.remove(one.name()));
        status.services().stream().filter(one -> status.is(one, ServiceState.DISABLED))
                .forEach(one -> disabled.add(one.name()));
        return disabled;
    }
}
