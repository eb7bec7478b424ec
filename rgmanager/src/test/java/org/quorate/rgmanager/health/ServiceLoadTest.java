package org.quorate.rgmanager.health;

import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.system.ChildProcess;

class ServiceLoadTest {
    @Test
    void aBusyNeighbourExcusesAnIdleProgramButNotAFrozenOne() throws Exception {
        var app = ChildProcess.start(new ProcessBuilder("sleep", "600"));
        var database = ChildProcess.start(new ProcessBuilder("sh", "-c", "while :; do :; done & wait"));
        try {
            var load = new ServiceLoad("app", () -> Map.of("app", app.process().pid(), "db", database.process().pid()));
            await("the database's child works").until(load::isBusy);

            app.freeze(true);
            await("the application is frozen").until(() -> !load.isBusy());
            app.freeze(false);
            await("it waits for the database again").until(load::isBusy);

            database.kill();
            await("all is idle").until(() -> !load.isBusy());
        } finally {
            app.killAndWait();
            database.killAndWait();
        }
    }
}
