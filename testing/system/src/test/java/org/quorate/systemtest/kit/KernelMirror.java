package org.quorate.systemtest.kit;

/** Scripts for a mirror on a node's loopback that has a new kernel, and is the node's only source of packages. */
public final class KernelMirror {
    /** As Debian's, the new kernel is a package of another name, which a meta package pulls in. */
    private static final String APT = """
            deb() {
                mkdir -p $1-$2/DEBIAN
                printf 'Package: %s\\nVersion: %s\\nDepends: %s\\n' $1 $2 "$3" > $1-$2/DEBIAN/control
                printf 'Architecture: all\\nMaintainer: a\\nDescription: a\\n' >> $1-$2/DEBIAN/control
                dpkg-deb -b $1-$2
            }
            rm -rf /etc/apt/sources.list.d /etc/apt/apt.conf.d/* /var/lib/apt/lists/*
            : > /var/lib/dpkg/status
            echo 'deb [trusted=yes] http://127.0.0.1:8000/ ./' > /etc/apt/sources.list
            echo 'Acquire::Retries "0";' > /etc/apt/apt.conf
            deb image-1 1 '' && deb image 1 image-1 && dpkg -i *.deb
            deb image-2 1 '' && deb image 2 image-2 && apt-ftparchive packages . > Packages
            """;
    /** The repository may be skipped, as some vendors' files allow. */
    private static final String DNF = """
            for version in 1 2; do
                printf 'Name: kernel\\nVersion: %s\\nRelease: 1\\nBuildArch: noarch\\n' $version > spec
                printf 'Summary: a\\nLicense: a\\n%%description\\n%%files\\n' >> spec
                rpmbuild -bb --define "_rpmdir $PWD" spec
            done
            mkdir -p /etc/yum.repos.d /etc/dnf/vars && echo 9 > /etc/dnf/vars/releasever
            printf '[mirror]\\nbaseurl=http://127.0.0.1:8000/\\ngpgcheck=0\\nskip_if_unavailable=1\\n' \\
                > /etc/yum.repos.d/mirror.repo
            rpm -i noarch/kernel-1-1.noarch.rpm && createrepo_c .
            """;
    /** Starts the mirror. */
    public static final String SERVE = """
            setsid -f python3 -m http.server -b 127.0.0.1 -d /srv/mirror 8000 > /dev/null 2>&1
            until ss -Hltn | grep -q :8000; do sleep 0.1; done
            """;

    private KernelMirror() {}

    /** Installs the old kernel with {@code apt-get} or {@code dnf}, and fills the mirror, which does not run yet. */
    public static String prepare(String program) {
        return "set -e; mkdir -p /srv/mirror; cd /srv/mirror; " + (program.equals("dnf") ? DNF : APT);
    }
}
