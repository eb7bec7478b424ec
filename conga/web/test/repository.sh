#!/bin/sh
# Gives a test machine a repository with one package. apt and dpkg then work only below /run/packages.
set -eu
root=/run/packages
mkdir -p $root
cd $root
mkdir -p source/DEBIAN repository etc/apt/preferences.d var/lib/dpkg var/lib/apt var/cache/apt var/log/apt
cat > source/DEBIAN/control <<END
Package: fence-agents
Version: 1
Architecture: all
Maintainer: Test <test@example.org>
Description: test package
END
touch source/installed var/lib/dpkg/status
dpkg-deb --build source repository/test.deb
cat source/DEBIAN/control - > repository/Packages <<END
Filename: test.deb
Size: $(stat -c %s repository/test.deb)
SHA256: $(sha256sum repository/test.deb | cut -c 1-64)
END
echo "deb [trusted=yes] file:$root/repository ./" > etc/apt/sources.list

mount -t tmpfs apt /etc/apt
mkdir /etc/apt/apt.conf.d
cat > /etc/apt/apt.conf <<END
Dir "$root/";
Dir::State::status "$root/var/lib/dpkg/status";
DPkg::Options { "--root=$root"; "--log=$root/var/log/dpkg.log"; };
APT::Sandbox::User "root";
END
# If a setting were ignored, dpkg would fail instead of changing the real system.
mount -t tmpfs -o ro dpkg /var/lib/dpkg
