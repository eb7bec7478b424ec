package org.quorate.systemtest.vm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.systemtest.kit.Page;

/** The machines' network settings: those that recipes/tomcat.md shows for node1's bond0, for each machine and bond. */
final class Bonds {
    private Bonds() {}

    /** Writes the files for systemd-networkd into a new folder. All machines have one disk, so each names its host. */
    static Path write(Path folder, List<Integer> machines) throws IOException {
        String first = Page.of("recipes/tomcat.md").block("ini");
        String second = first.replace("bond0", "bond1").replace("eth0 eth1", "eth2 eth3").replace(".100.", ".110.");
        Files.createDirectory(folder);
        for (String file : (first + second).substring("# ".length()).split("(?m)^# ")) {
            String[] nameAndText = file.split("\n", 2);
            for (int machine : machines) {
                Files.writeString(folder.resolve("node" + machine + "-" + nameAndText[0]),
                        "[Match]\nHost=node" + machine + "\n" + nameAndText[1].replace(".21/", ".2" + machine + "/"));
            }
        }
        return folder;
    }
}
