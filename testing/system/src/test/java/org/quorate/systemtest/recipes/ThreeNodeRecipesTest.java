package org.quorate.systemtest.recipes;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;

/** Types the recipes for three nodes, all on one cluster. The logs are in {@code target/recipes}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-recipes")
class ThreeNodeRecipesTest implements MariadbReplicaCases, RedisCases, ScheduledJobCases, CloudAddressCases {
    private static RecipeSite site;

    @BeforeAll
    static void boot(@TempDir Path folder) throws Exception {
        Needs.programs("/usr/lib/ocf/resource.d/heartbeat/Dummy");
        site = RecipeSite.boot(folder, "three-nodes", 3, 3, "nginx.service");
        site.createCluster();
    }

    @BeforeEach
    void removeTheLastRecipe() {
        cluster().clear();
    }

    @AfterAll
    static void end() throws IOException {
        if (site != null) {
            site.close();
        }
    }

    @Override
    public ThreeNodes cluster() {
        return new ThreeNodes(site);
    }
}
