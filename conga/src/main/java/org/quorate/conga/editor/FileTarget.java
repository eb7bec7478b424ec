package org.quorate.conga.editor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.config.xml.ClusterFile;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Finding;
import org.quorate.conga.config.Form;
import org.quorate.conga.node.ConfigFile;
import org.quorate.conga.node.Impact;
import org.quorate.conga.node.NodeAgents;
import org.quorate.conga.node.NodeConfiguration;

/** A cluster.conf on this machine. It is created when it is first saved. */
record FileTarget(Path file, NodeAgents agents, Draft only) implements ConfigTarget {
    @Override
    public ConfigText current() throws IOException {
        return Files.notExists(file) || Files.size(file) == 0 ? ConfigText.empty("new_cluster")
                : ConfigText.of(ClusterFile.bytes(file));
    }

    @Override
    public Draft draft(String user) {
        return only;
    }

    @Override
    public NodeAgents.Catalogue catalogue() {
        return agents.catalogue();
    }

    @Override
    public Form fenceForm(String agent) {
        return agents.fenceForm(agent);
    }

    @Override
    public List<Finding> validate(ConfigText config) {
        return agents.validate(config);
    }

    @Override
    public List<String> secretParameters(ConfigText config) {
        return agents.secretParameters(config);
    }

    @Override
    public List<NodeAgents.Power> test(NodeAgents.FenceTest test, ConfigText shown)
            throws IOException, InterruptedException {
        return agents.test(test);
    }

    @Override
    public Impact preview(ConfigText next) {
        return Impact.none();
    }

    @Override
    public List<String> apply(NodeConfiguration.Update update) throws IOException {
        ConfigFile.writeWithBackups(file, new ConfigText(update.text()));
        return List.of();
    }
}
