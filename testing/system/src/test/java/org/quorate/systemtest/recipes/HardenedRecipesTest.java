package org.quorate.systemtest.recipes;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipes on hardened machines. The logs are in {@code target/recipes}. */
@Tag("installed")
@Tag("packages")
@Tag("nightly")
@Tag("part-hardened")
class HardenedRecipesTest implements RecipeCases {
    @TempDir
    private Path folder;

    @Override
    public RecipeSite boot(String name, int machines, String unit) throws Exception {
        return RecipeSite.bootHardened(folder, name, machines, 2, unit);
    }

    @Test
    void aContainerWithAVolume() throws Exception {
        // podman keeps a unit's processes in groups below it.
        try (var site = boot("podman", 2, "shop.service/runtime")) {
            // An overlay cannot hold another, and the machines' control groups have no controllers.
            site.machines().everywhere("""
                    printf '[storage]\\ndriver="vfs"\\nrunroot="/run/containers"\\ngraphroot="/var/lib/containers"\\n' \
                        > /etc/containers/storage.conf
                    printf '[containers]\\npids_limit=0\\ndefault_ulimits=["nofile=1024:1024", "nproc=4096:4096"]\\n' \
                        > /etc/containers/containers.conf""");
            site.createCluster();

            site.follow("podman.md");

            RecipeCases.assertOnlyNode2RunsTheUnit(site);
        }
    }
}
