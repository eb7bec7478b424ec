package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.FileFindings;
import org.quorate.change.ClusterChange;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.DraftTest;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.ccs.ChangedSettings;
import org.quorate.tools.ccs.CmanVersion;
import org.quorate.tools.ccs.Login;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.tools.service.BusyServices;
import org.quorate.wire.RefusedException;

/**
 * A draft as the next version of cluster.conf.
 *
 * @param how  for the history
 * @param file the name of the user's file that the draft is; empty if the command has made the draft
 */
public record ConfigChange(ActiveConfig active, Draft draft, String how, Optional<String> file) {
    /** A draft that a command has made from the active file. */
    public ConfigChange(ActiveConfig active, Draft draft, String how) {
        this(active, draft, how, Optional.empty());
    }

    /** Asks the members and the predictor about the update. */
    public PlannedChange plan() throws IOException {
        return plan((change, _, _) -> change);
    }

    /** Completes an update by what the members' tests have shown. */
    @FunctionalInterface
    public interface Sequel {
        /**
         * Returns the whole change.
         *
         * @param faults   those that the draft brings
         * @param restarts the services that need a restart for it
         */
        PlannedChange of(PlannedChange update, List<DraftTest.Fault> faults, Set<String> restarts) throws IOException;
    }

    /** The same for a command that has more to do. */
    public PlannedChange plan(Sequel sequel) throws IOException {
        if (isActive()) {
            return PlannedChange.none("cluster.conf stays at version " + active.config().version()
                    + ", which has this content.");
        }
        var effect = ofFile().and(new BrokenMargins(active, new Draft(next())).effect());
        var copies = new Renamings(active.names(), draft.names()).steps();
        for (var copy : copies) {
            effect = effect.noting(copy.resource() + " takes over the orders of " + copy.service() + ".");
        }
        var judged = new DraftEffect(active, next()).judge(copies);
        var update = PlannedChange.of(effect.and(judged.effect()), progress -> {
            for (var copy : copies) {
                active.orders().take(copy, progress);
            }
            apply(judged.dangerous(), progress);
        }).undoneBy(this::wayBack, "config", "rollback", Integer.toString(active.config().version()));
        return sequel.of(update, judged.tests().added(), judged.tests().restarts().keySet());
    }

    private PlannedChange wayBack(Paths paths) throws IOException {
        var now = ActiveConfig.read(paths);
        if (!new ConfigChange(now, draft, how).isActive()) {
            throw new IOException("somebody has applied version " + now.config().version() + " meanwhile");
        }
        return new ConfigChange(now, active.draft(), "rollback to version " + active.config().version()).plan();
    }

    /** Whether the draft differs from the active file in no more than its version. */
    public boolean isActive() throws WrongInput {
        int version = active.config().version();
        return Arrays.equals(draft.numbered(version).bytes(), active.draft().numbered(version).bytes());
    }

    /** The draft under the next version. */
    public byte[] next() throws WrongInput {
        return draft.numbered(active.config().version() + 1).bytes();
    }

    /**
     * What can be told from the files alone.
     *
     * @throws WrongInput if the draft has an error
     */
    public Effect ofFile() throws IOException {
        var paths = active.paths();
        byte[] before = active.draft().bytes();
        var fenceAgents = AgentCatalogue.of(paths);
        var problems = FileFindings.ofUpdate(ClusterFile.parse(next()), paths, fenceAgents).problems();
        var errors = problems.stream().filter(Problem::isError).toList();
        if (!errors.isEmpty()) {
            throw new WrongInput(inWords(errors.getFirst()) + (errors.size() == 1 || file.isEmpty() ? ""
                    : " (ccs_config_validate lists all " + errors.size() + " errors)"));
        }
        var settings = ChangedSettings.besidePreview(paths, before, next());
        var notes = new ArrayList<>(List.of("cluster.conf gets version " + (active.config().version() + 1)
                + (settings.isEmpty() ? ", with the same settings." : ":")));
        settings.forEach(line -> notes.add("  " + line));
        boolean pair = ClusterConfig.despiteErrors(draft.names().root()).cman().twoNode();
        if (pair != active.config().cman().twoNode()) {
            notes.add(pair ? "Two-node mode begins: either node can go on alone, once the other has left or is fenced."
                    : "Two-node mode ends: quorum needs more than half of the votes.");
        }
        var risks = new ArrayList<>(Key.MISTAKE.each(new LikelySlips(fenceAgents::metadataIfInstalled)
                .added(active.config().root(), draft.names().root())));
        var known = FileFindings.of(ClusterFile.parse(before), paths, fenceAgents).problems();
        for (var problem : Problem.added(known, problems)) {
            if (problem.isMistake()) {
                risks.add(new Objection(Key.MISTAKE, inWords(problem)));
            } else if (problem.severity() == Problem.Severity.WARNING) {
                notes.add(file.isPresent() ? inWords(problem) : "Warning: " + inWords(problem));
            }
        }
        if (hasOtherEdit()) {
            risks.add(new Objection(Key.UNAPPLIED_EDIT, paths.clusterConf() + " has changes that were never applied,"
                    + " and would lose them; 'ccs_tool diff active disk' shows them"));
        }
        return new Effect(notes, List.of(), risks);
    }

    /** The place means nothing in a file that the user has not seen. */
    private String inWords(Problem problem) {
        return file.map(problem::line)
                .orElse(problem.what() + (problem.remedy().isEmpty() ? "" : "; " + problem.remedy()));
    }

    private boolean hasOtherEdit() throws IOException {
        var conf = active.paths().clusterConf();
        return Files.exists(conf) && !Arrays.equals(ClusterFile.bytes(conf), active.draft().bytes())
                && !(file.isPresent() && Files.exists(Path.of(file.get()))
                        && Files.isSameFile(conf, Path.of(file.get())));
    }

    /**
     * Brings the draft into force on all members.
     *
     * @param despiteDangers whether ccsd is to accept what {@link ClusterChange#dangers} names
     */
    public void apply(boolean despiteDangers, PrintWriter progress) throws IOException {
        var paths = active.paths();
        BusyServices.beforeUpdate(paths, ActiveConfig.PROGRAM, System.err).forEach(progress::println);
        try (var ccsd = ActiveConfig.connect(paths);
                var _ = WaitReporter.atTerminal(() -> "the members are storing the new cluster.conf")) {
            var updated = ccsd.update(new CcsRequest.Update(next(), active.person().orElseGet(Login::ofCaller), how,
                    despiteDangers));
            progress.println("Version " + updated.to() + " of cluster.conf is in force.");
            updated.troubles().forEach(trouble -> progress.println("Warning: it is not on the disk of " + trouble));
            tellCman(updated.to(), progress);
        } catch (RefusedException refused) {
            int now = ActiveConfig.read(paths).config().version();
            boolean overtaken = now != active.config().version() && refused.refused().code().equals("EINVAL");
            throw new IOException(overtaken ? "somebody has applied version " + now + " meanwhile, so this change was"
                    + " not made; look at 'quorate config history', then repeat it" : refused.getMessage(), refused);
        }
    }

    private void tellCman(int version, PrintWriter progress) {
        try {
            CmanVersion.tell(active.paths(), version);
        } catch (IOException | RefusedException late) {
            progress.println("Warning: " + late.getMessage());
        }
    }
}
