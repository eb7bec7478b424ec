package org.quorate.ccsd;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.agents.OcfName;
import org.quorate.agents.OcfRoles;
import org.quorate.api.cman.CmanClient;
import org.quorate.config.ClusterConfig;
import org.quorate.config.DependList;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The check of an update that begins to use a setting which release 0.2.0 accepts, but gets wrong. */
record NewSettings(Paths paths) implements UpdateCheck {
    private record Setting(Predicate<ClusterConfig> isUsed, String formerRelease) {}

    private static final List<Setting> SETTINGS = List.of(
            new Setting(NewSettings::hasArbiter, "does not count an arbiter's votes"),
            new Setting(NewSettings::hasDependList, "takes a list in depend for one name"),
            new Setting(NewSettings::hasOptionalRoles, "starts no OCF agent that can promote"),
            new Setting(NewSettings::hasPlacementSettings, "ignores instances, with, apart, require and needs"));

    @Override
    public List<String> dangers(ClusterConfig now, ClusterConfig next) {
        var dangers = besideFormerRelease(now, next);
        return !dangers.isEmpty() && aMemberRunsIt() ? dangers : List.of();
    }

    static List<String> besideFormerRelease(ClusterConfig now, ClusterConfig next) {
        return SETTINGS.stream().filter(setting -> setting.isUsed().test(next) && !setting.isUsed().test(now))
                .map(setting -> "a member runs 0.2.0, which " + setting.formerRelease() + "; upgrade all nodes first")
                .toList();
    }

    private boolean aMemberRunsIt() {
        try (var cman = CmanClient.connect(paths, "ccsd")) {
            return cman.status().formerRules();
        } catch (IOException | RefusedException noCluster) {
            return false;
        }
    }

    private static boolean hasArbiter(ClusterConfig config) {
        return QuorumDiskConfig.of(config).flatMap(QuorumDiskConfig::arbiter).isPresent();
    }

    private static boolean hasDependList(ClusterConfig config) {
        return config.root().children("rm").flatMap(rm -> rm.children().stream())
                .anyMatch(service -> DependList.of(service.attribute("depend", "")).size() > 1);
    }

    private static boolean hasOptionalRoles(ClusterConfig config) {
        return OcfName.in(config.root()).keySet().stream().anyMatch(OcfRoles::areOptionalIn);
    }

    private static boolean hasPlacementSettings(ClusterConfig config) {
        return ServiceSettings.allOf(config.root()).values().stream().anyMatch(ServiceSettings::usesNewSettings);
    }
}
