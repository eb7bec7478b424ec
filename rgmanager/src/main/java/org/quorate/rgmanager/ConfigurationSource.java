package org.quorate.rgmanager;

import java.io.IOException;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.quorate.agents.OcfFolder;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.Element;
import org.quorate.daemon.ConfigInForce;
import org.quorate.rgmanager.agent.AgentFolder;
import org.quorate.rgmanager.agent.MetaDataCache;
import org.quorate.rgmanager.agent.OcfAgents;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The configuration in force, from ccsd or, where none answers, from the file; and the agents installed here. */
final class ConfigurationSource {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationSource.class);

    private final Paths paths;
    /**
     * By edition, in the order in which they were read first. That is the version; where there is another file of
     * that version, it is a number below 0.
     */
    private final Map<Integer, byte[]> documents = new LinkedHashMap<>();
    /** The edition of each configuration that was read from one of these. */
    private final Map<ClusterConfig, Integer> editions = new IdentityHashMap<>();
    private int others;

    ConfigurationSource(Paths paths) {
        this.paths = paths;
    }

    /**
     * Reads cluster.conf.
     *
     * @throws IOException when it is not there or of no use, with one line that says what is the matter
     */
    ClusterConfig cluster() throws IOException {
        return new ConfigInForce(paths, "rgmanager", LOG::info).read(this::parsed);
    }

    /** Reads the bytes of a cluster.conf. */
    ClusterConfig parsed(byte[] document) throws IOException {
        return parsed(document, "cluster.conf");
    }

    private ClusterConfig parsed(byte[] document, String name) throws IOException {
        var config = ClusterConfig.read(document).toStart().orRefuse(name);
        synchronized (documents) {
            int edition = documents.entrySet().stream().filter(known -> Arrays.equals(known.getValue(), document))
                    .map(Map.Entry::getKey).findFirst()
                    .orElseGet(() -> documents.containsKey(config.version()) ? --others : config.version());
            documents.putIfAbsent(edition, document);
            editions.put(config, edition);
        }
        return config;
    }

    /** The bytes of an edition that was read; none if it was not. */
    byte[] of(int edition) {
        synchronized (documents) {
            return documents.getOrDefault(edition, new byte[0]);
        }
    }

    /** Forgets the bytes that were read before this edition, which is in use, but not those of these older ones. */
    void forgetBefore(int edition, Set<Integer> stillNeeded) {
        synchronized (documents) {
            boolean isOlder = documents.containsKey(edition);
            for (var read = documents.keySet().iterator(); isOlder && read.hasNext();) {
                int one = read.next();
                isOlder = one != edition;
                if (isOlder && !stillNeeded.contains(one)) {
                    read.remove();
                }
            }
            editions.values().retainAll(documents.keySet());
        }
    }

    /** The services of a configuration, by the agents that are installed now. */
    ServiceConfiguration services(ClusterConfig cluster) {
        int edition;
        synchronized (documents) {
            edition = editions.getOrDefault(cluster, cluster.version());
        }
        var services = ServiceConfiguration.read(cluster, agents(cluster.root()), edition);
        services.problems().forEach(p -> LOG.warn("{}", p));
        return services;
    }

    private ResourceRules agents(Element cluster) {
        try {
            var cache = MetaDataCache.of(paths);
            var reader = new AgentFolder(paths.agentFolder(), cache, LOG::warn).read();
            new OcfAgents(OcfFolder.of(paths), cache, LOG::warn).read(reader, cluster);
            cache.store();
            reader.messages().forEach(m -> LOG.warn("{}", m.text()));
            return reader.rules();
        } catch (IOException unreadable) {
            LOG.error("{}; no service can be run", AgentFolder.unreadable(paths.agentFolder(), unreadable));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return new ResourceRules.Reader().rules();
    }
}
