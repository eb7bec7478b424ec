package org.quorate.conga.host;

import java.util.List;
import java.util.Optional;

/** Packages that ricci may install or upgrade from the machine's own repositories, by their names in each format. */
public record PackageSet(String name, String deb, String rpm) {

    private static final List<PackageSet> ALL = List.of(
            new PackageSet("quorate", "quorate quorate-agents quorate-console",
                    "quorate quorate-agents quorate-console"),
            new PackageSet("fence-agents", "fence-agents", "fence-agents-all"),
            new PackageSet("resource-agents", "resource-agents", "resource-agents"),
            new PackageSet("storage", "lvm2 nfs-common", "lvm2 nfs-utils"));

    /** --no-remove: a package that pulls in Corosync would otherwise remove Quorate. */
    private static final String INSTALL = """
            if [ -e /etc/debian_version ]; then
                export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l
                apt-get -q update && exec apt-get -qy --no-remove -o DPkg::Lock::Timeout=60 -o DPkg::Use-Pty=0 \
                    -o DPkg::Options::=--force-confold install $1
            elif command -v dnf >/dev/null; then
                exec dnf -y --best --refresh install $2
            else
                echo "this machine has neither apt-get nor dnf; install $2 by hand"; exit 1
            fi""";

    public static List<String> names() {
        return ALL.stream().map(PackageSet::name).toList();
    }

    public static Optional<PackageSet> named(String name) {
        return ALL.stream().filter(set -> set.name().equals(name)).findFirst();
    }

    /** The command that installs the newest versions. It asks nothing, and keeps changed configuration files. */
    public String[] command() {
        return new String[] {"sh", "-c", INSTALL, "sh", deb, rpm};
    }
}
