package org.quorate.rgmanager.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.rgmanager.core.state.ServicesEffect.RunScript;
import org.quorate.rgmanager.core.trigger.EventTrigger.Script;
import org.quorate.testing.HungStorage;

class EventScriptsTest {
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @Test
    void aScriptEndsAlthoughAProcessThatCannotBeKilledHoldsItsPipes(@TempDir Path folder) throws Exception {
        try (var storage = new HungStorage(folder); var scripts = new EventScripts(folder, folder)) {
            var script = new Script.Inline(storage.touch() + " & echo call; read answer; sleep 0.1; exit $answer");
            scripts.start(new RunScript(1, "event", script, new TreeMap<>()), new EventScripts.Listener() {
                @Override
                public void said(String line) {
                    heard.add(line);
                }

                @Override
                public void ended(int exitCode) {
                    heard.add("exit " + exitCode);
                }
            });
            storage.awaitRequest();
            assertThat(heard.poll(15, TimeUnit.SECONDS)).isEqualTo("call");
            scripts.answer(1, "3");
            assertThat(heard.poll(15, TimeUnit.SECONDS)).isEqualTo("exit 3");
        }
    }
}
