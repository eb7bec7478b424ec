# shellcheck shell=bash
# Sourced by run and nightly, in the root of the source tree. Finds the JDK, and installs all that the tests need, so
# that none of them is skipped for want of a tool.

export DEBIAN_FRONTEND=noninteractive
jdk=
for release in "${JAVA_HOME:-}/release" /usr/lib/jvm/*/release; do
    if grep -qs '^JAVA_VERSION="25' "$release"; then jdk=${release%/release}; fi
done
[ -n "$jdk" ] || {
    echo "JDK 25 is not installed: the build needs one in /usr/lib/jvm (it need not be the default)" >&2
    exit 1
}
export JAVA_HOME=$jdk

install_tools() {
    apt-get update -q
    # What the resource agents are tested with: installed, not started.
    policy=/usr/sbin/policy-rc.d
    [ -e "$policy" ] || { printf '#!/bin/sh\nexit 101\n' > "$policy"; chmod 755 "$policy"; }
    apt-get install -yq --no-install-recommends \
        iproute2 fence-agents telnet iputils-arping iputils-ping nftables psmisc e2fsprogs util-linux procps dash \
        apache2 mariadb-server postgresql bind9 bind9-dnsutils slapd ldap-utils samba tomcat10 \
        default-jre-headless nfs-kernel-server lvm2 xfsprogs resource-agents kmod curl systemd \
        gcc libc6-dev pkg-config lvm2-lockd bindfs libfuse3-dev mmdebstrap firewalld dbus-daemon tcpdump \
        openssh-server openssh-client openssl rpm qemu-system-x86 xz-utils zstd \
        chromium fonts-wqy-microhei shellcheck git spin prometheus mkdocs mkdocs-material ansible-core ansible-lint
}

prepare() {
    [ "$(id -u)" -ne 0 ] || install_tools
    # A test that is skipped here is a test that nobody runs.
    unshare --mount --net --pid --fork true || {
        echo "namespaces are not allowed here, and the tests of whole nodes need them: run as root" >&2
        exit 1
    }
    # The linter and the browser tests need these packages, and the Node.js that package.json names.
    (cd conga/web && npm ci --engine-strict --ignore-scripts --no-audit --no-fund)
    rm -f testing/system/target/violations
}

# Also for the recipes, the guides, virtual machines and replicated services. PAF is only unpacked: its package would
# bring Pacemaker.
prepare_nightly() {
    prepare
    apt-get install -yq --no-install-recommends redis-server nginx jq pgbackrest haproxy ufw \
        openipmi ipmitool snmp snmpd gnupg apt-utils python3 createrepo-c dnf debian-archive-keyring \
        libvirt-daemon libvirt-daemon-driver-qemu libvirt-clients socat libpam-systemd dbus \
        qemu-user-static gcc-aarch64-linux-gnu libc6-dev-arm64-cross patroni python3-etcd etcd-server
    # Debian has one version of PostgreSQL. Without micromamba, the tests of the others are skipped, and that fails.
    if command -v micromamba > /dev/null; then
        [ -e /opt/postgresql-newest ] || micromamba create -y -q -p /opt/postgresql-newest -c conda-forge postgresql
        [ -e /opt/postgresql-17 ] || micromamba create -y -q -p /opt/postgresql-17 -c conda-forge postgresql=17
    fi
    download=$(mktemp -d)
    (cd "$download" && apt-get download -q resource-agents-paf && dpkg -x ./*.deb /opt/resource-agents-paf)
    rm -r "$download"
}

# prepare_debian_machines ROOT...: the downloads of these root file systems overlap with the build. If they fail here,
# the tests try again and say why.
prepare_debian_machines() {
    for root; do
        nice sh "testing/system/src/test/site/$root.sh" "$PWD/testing/system/target/$root" > /dev/null 2>&1 &
    done
}
