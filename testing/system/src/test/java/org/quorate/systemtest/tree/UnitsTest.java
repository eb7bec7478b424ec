package org.quorate.systemtest.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The units of systemd and the init scripts are two ways to the same. */
@Tag("installed")
class UnitsTest {
    private static final Path TREE = Build.TREE;
    private static final Path UNITS = TREE.resolve("usr/lib/systemd/system");

    @BeforeAll
    static void theTreeStands() {
        Needs.tree();
    }

    /** Of a script without one systemd makes a unit, which starts what a unit of ours has started already. */
    @Test
    void everyScriptHasAUnitOfItsName() throws IOException {
        assertThat(names(TREE.resolve("etc/init.d"))).filteredOn(script -> !script.endsWith("-functions")).isNotEmpty()
                .allSatisfy(script -> assertThat(UNITS.resolve(script + ".service")).exists());
    }

    /** Distributions lay that folder out differently, and systemd skips a unit whose condition cannot be run. */
    @Test
    void noUnitNeedsTheFolderOfInitScripts() throws IOException {
        assertThat(names(UNITS)).isNotEmpty()
                .allSatisfy(unit -> assertThat(text(UNITS.resolve(unit))).doesNotContain("/init.d", "/etc/rc.d"));
    }

    @Test
    void unitsUseEverySharedSetting() throws IOException {
        var units = names(UNITS).stream().map(unit -> text(UNITS.resolve(unit))).collect(Collectors.joining())
                + (text(TREE.resolve("usr/lib/quorate/rejoin"))
                        + text(TREE.resolve("usr/lib/quorate/quorate-functions"))).replace("${", "$");
        var forBoth = text(TREE.resolve("etc/sysconfig/cluster")).split("for the init scripts alone");
        assertThat(forBoth).hasSize(2);
        assertThat(Pattern.compile("(?m)^#([A-Z_]+)=").matcher(forBoth[0]).results().map(MatchResult::group)
                .map(setting -> setting.substring(1, setting.length() - 1))).isNotEmpty()
                .allSatisfy(setting -> assertThat(units).contains("$" + setting));
    }

    /** systemd starts what a restarted unit requires, so cmand would return without the checks of a rejoin. */
    @Test
    void noUnitRestartsAfterItLostCmand() throws IOException {
        assertThat(names(UNITS)).filteredOn(unit -> setting(unit, "Requires").contains("cmand.service")
                        && setting(unit, "Restart").contains("on-failure"))
                .contains("rgmanager.service")
                .allSatisfy(unit -> assertThat(setting(unit, "RestartPreventExitStatus")).as(unit).contains("6"));
    }

    /** With SELinux, a program in /usr/lib would stay in systemd's own domain, which may not open our files. */
    @Test
    void daemonsStartFromLibexec() throws IOException {
        for (String daemon : List.of("ccsd", "cmand", "dlmd", "fenced", "qdiskd", "rgmanager", "ricci", "luci")) {
            assertThat(TREE.resolve("usr/sbin").resolve(daemon).toRealPath()).startsWith(TREE.resolve("usr/libexec"));
        }
    }

    private static List<String> setting(String unit, String name) {
        return text(UNITS.resolve(unit)).lines().filter(line -> line.startsWith(name + "="))
                .flatMap(line -> Stream.of(line.substring(name.length() + 1).split(" "))).toList();
    }

    private static List<String> names(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.filter(file -> !Files.isDirectory(file))
                    .map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }
}
