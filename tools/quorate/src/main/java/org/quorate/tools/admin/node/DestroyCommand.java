package org.quorate.tools.admin.node;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.config.xml.Problem;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.remote.NodeDaemons;
import org.quorate.tools.admin.remote.NodeShell;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate destroy}: {@code quorate stop --all}, after which every node loses the cluster's files. */
@Command(name = "destroy", description = "Stop a trial cluster, and remove it from all its nodes.")
public final class DestroyCommand implements Callable<Integer> {
    @Mixin
    private ChangeOptions options;

    @Parameters(paramLabel = "NAME", description = "The cluster's name, as a guard against the wrong terminal.")
    private String name;

    @Option(names = "--skip-foreign", description = "Leave out the machines that belong to another cluster by now.")
    private boolean skipsForeign;

    /** For picocli. */
    public DestroyCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.run(this::plan);
    }

    private PlannedChange plan(Paths paths) throws IOException {
        var targets = DaemonsCommand.targets(paths, true, List.of(), false, options);
        if (!targets.config().name().equals(name)) {
            throw new WrongInput("this machine's cluster is not " + Problem.quoted(name)
                    + "; 'quorate status' names it");
        }
        if (skipsForeign) {
            targets = targets.withoutForeign();
        }
        targets.nodes().requireNoForeign("To destroy " + name + " on its other machines only, add --skip-foreign");
        return plan(paths, targets);
    }

    private PlannedChange plan(Paths paths, DaemonsCommand.Targets targets) throws IOException {
        var unreached = targets.nodes().unreached();
        if (!unreached.isEmpty()) {
            // With its old files, that node could later fence machines that have other work by then.
            throw new IOException("nothing was changed. " + unreached.firstEntry().getValue()
                    + ". If that node is gone for good, first run 'quorate node remove " + unreached.firstKey() + "'");
        }
        var status = DaemonsCommand.statusOf(paths);
        for (String node : targets.names()) {
            if (status.isHandsOff(node)) {
                throw new IOException(node + " is paused, so its services would keep running; first run"
                        + " 'quorate resume " + node + "'");
            }
        }
        var stop = new DaemonsCommand.Stop().plan(paths, targets, options);
        var steps = options.steps();
        String folder = "/var/backups/quorate-destroyed-"
                + LocalDateTime.now(ZoneId.systemDefault()).format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss"));
        var effect = new Effect(List.of("The cluster software stops on " + String.join(", ", targets.names()) + ".",
                "Each node moves cluster.conf, the keys and the cluster's records to /var/backups. The services' data,"
                        + " the logs and the packages stay."), stop.effect().services(), stop.effect().risks())
                .risking(Key.CONFIRMATION, "the cluster " + name + " would no longer exist");
        return new PlannedChange(effect, true, false, progress -> {
            stop.action().run(progress);
            steps.beginChanging();
            // This node comes last, so that the command can be repeated here after a failure.
            for (String node : targets.names().stream()
                    .sorted(Comparator.comparing(one -> new NodeShell(one).isThisMachine())).toList()) {
                new NodeDaemons(steps).setAside(node, folder);
            }
        });
    }
}
