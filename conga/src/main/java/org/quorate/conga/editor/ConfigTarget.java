package org.quorate.conga.editor;

import java.io.IOException;
import java.util.List;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Finding;
import org.quorate.conga.config.Form;
import org.quorate.conga.node.Impact;
import org.quorate.conga.node.NodeAgents;
import org.quorate.conga.node.NodeConfiguration;

/** The owner of a configuration that is edited: a cluster, or a file. */
public interface ConfigTarget {
    ConfigText current() throws IOException;

    /** The user's draft of this configuration. */
    Draft draft(String user) throws IOException;

    NodeAgents.Catalogue catalogue() throws IOException;

    Form fenceForm(String agent) throws IOException;

    List<Finding> validate(ConfigText config) throws IOException;

    /** The parameters that the agents named in a text describe as credentials. */
    List<String> secretParameters(ConfigText config) throws IOException;

    /** Queries a fence device. The result also counts for {@code shown}, the same text as {@link DraftApi#shown}. */
    List<NodeAgents.Power> test(NodeAgents.FenceTest test, ConfigText shown) throws IOException, InterruptedException;

    Impact preview(ConfigText next) throws IOException;

    /** Replaces the configuration, and returns warnings. */
    List<String> apply(NodeConfiguration.Update update) throws IOException;
}
