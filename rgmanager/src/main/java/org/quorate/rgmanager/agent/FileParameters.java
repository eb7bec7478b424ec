package org.quorate.rgmanager.agent;

import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.agents.AgentSecrets;
import org.quorate.cli.ValueFiles;
import org.quorate.config.resource.FileValue;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/** Gives an agent the values of the parameters that stand in files. The core never sees them. */
public final class FileParameters {
    private final ValueFiles files = new ValueFiles();

    /** The call as it is to be run; {@code unreadable} gets a line for each file that cannot be read. */
    public RunAgent resolve(RunAgent call, Consumer<String> unreadable) {
        var values = new TreeMap<String, String>();
        call.environment().forEach((name, value) -> FileValue.pathIn(value)
                .ifPresent(_ -> values.put(name, files.resolve(value, unreadable))));
        return values.isEmpty() ? call
                : call.with(values).with(AgentSecrets.FROM_FILES, String.join(" ", values.keySet()));
    }
}
