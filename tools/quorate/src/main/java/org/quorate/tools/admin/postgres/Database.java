package org.quorate.tools.admin.postgres;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.config.xml.Element;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ConfigChange;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.service.ServiceDrafts;
import org.quorate.tools.admin.service.ServiceOrders;
import org.quorate.tools.service.SettleWait;

/** The resource {@code <postgres>} of a service in the active cluster.conf. */
record Database(ActiveConfig active, ServiceName service, Element resource) {
    private static final String TYPE = "postgres";
    private static final String SETTINGS = "settings";
    private static final String HBA = "hba";

    static Database of(Paths paths, String service) throws IOException {
        var active = ActiveConfig.read(paths);
        var found = new ServiceDrafts(active.draft(), service).ofType(TYPE);
        if (found.size() != 1) {
            throw new WrongInput(service + (found.isEmpty() ? " has no <postgres>; name the service of the database"
                    : " has several <postgres>; use 'quorate service set' with the name of one"));
        }
        return new Database(active, Names.nameOf(active.names().service(service)), found.getFirst());
    }

    String name() {
        return resource.attribute("name", "");
    }

    SharedSettings shared() {
        return SharedSettings.parse(resource.attribute(SETTINGS, ""), resource.attribute(HBA, ""));
    }

    /** The update of cluster.conf, and then the rolling restart if the nodes say that one is needed. */
    PlannedChange change(SettingsEdit edit, boolean mayRestart, boolean inPlace, SettleWait wait) throws IOException {
        var next = edit.applyTo(shared());
        var draft = new ServiceDrafts(active.draft(), service.text()).set(Optional.of(TYPE + ":" + name()),
                new TreeMap<>(
                Map.of(SETTINGS, SharedSettings.attribute(next.settings()), HBA,
                        SharedSettings.attribute(next.rules()))));
        return new ConfigChange(active, draft, "quorate postgres set").plan((update, faults, restarts) -> {
            if (!faults.isEmpty()) {
                throw new WrongInput("nothing was changed, because " + faults.getFirst().line());
            } else if (!restarts.contains(service.text())) {
                return update.with(update.effect().noting("A reload is enough, and each server gets one."));
            } else if (!mayRestart) {
                return update.with(update.effect().noting("Run 'quorate service restart "
                        + Names.shortName(service.text()) + "' when it suits you."));
            }
            var roll = new ServiceOrders(active.paths(), service.text()).restartInTurn(true, inPlace);
            return new PlannedChange(update.effect().and(roll.effect()), true, true, progress -> {
                update.action().run(progress);
                wait.await(active.paths(), ActiveConfig.PROGRAM, System.err);
                try {
                    roll.action().run(progress);
                } catch (IOException stopped) {
                    throw new IOException(stopped.getMessage() + "; to undo the change, run: quorate config rollback "
                            + active.config().version(), stopped);
                }
            });
        });
    }
}
