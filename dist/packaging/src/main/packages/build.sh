#!/bin/sh
# Splits the installation tree into packages, and writes them to dist/target/packages. Run by Maven.
#
#   build.sh SOURCE-TREE VERSION-RELEASE TIMESTAMP MAINTAINER ARM64      ARM64 is yes or no
#
# A package is staged in dist/packaging/target/stage/NAME: all/ goes into every format, deb/, rpm/ and tar/ into one.
set -eu
export LC_ALL=C

source=$1 version=$2 timestamp=$3 maintainer=$4 arm64=$5
target=$source/dist/target
stage=$source/dist/packaging/target/stage
lib=usr/lib/quorate
read -r jdk < "$target/root/$lib/jdk"

# move PACKAGE/FORMAT PATH...: takes files out of the main package.
move() {
    to=$stage/$1
    shift
    for path; do
        mkdir -p "$to/${path%/*}"
        mv "$path" "$to/$path"
    done
}

rm -rf "$stage" "$target/packages"
mkdir -p "$stage/quorate" "$target/packages"
cp -a "$target/root" "$stage/quorate/all"
cd "$stage/quorate/all"

# These depend on the node's Java and differ in each run. renew-caches makes them at installation.
rm -rf $lib/aot $lib/jdk $lib/contents
gzip -9n usr/share/man/man?/*

move quorate/tar usr/local
move quorate/deb etc/apparmor.d etc/needrestart
cp -a ../deb/. ../tar
# Debian's zsh looks in another directory.
install -D -m 644 usr/share/zsh/site-functions/_quorate ../deb/usr/share/zsh/vendor-completions/_quorate
cp -a --parents usr/share/zsh ../tar
move quorate/rpm usr/share/zsh
move quorate-agents/all usr/share/cluster
move quorate-arbiter/all usr/lib/quorate-arbiter
move quorate-arbiter/all $(find usr ! -path 'usr/share/doc/*' -name 'quorate-arbiter*')

for program in $(awk '$4 ~ /^org\.quorate\.conga\./ { print $1 }' $lib/programs); do
    JAVA_HOME=$jdk "usr/sbin/$program" --completion > "usr/share/bash-completion/completions/$program"
    move quorate-console/all $(find etc/init.d usr ! -type d ! -path 'usr/share/doc/*' \
        \( -name "$program" -o -name "${program}[.@-]*" \))
done
move quorate-console/all $lib/quorate-conga.jar $(find usr -name 'quorate-console.*')
for jar in "$source"/conga/target/lib/*.jar; do
    jar=${jar##*/}
    [ -e "$target/lib/$jar" ] || move quorate-console/all "$lib/$jar"
done
for service in luci ricci; do
    install -D -m 644 "$source/etc/pam.d/debian" "$stage/quorate-console/deb/etc/pam.d/$service"
    install -D -m 644 "$source/etc/pam.d/redhat" "$stage/quorate-console/rpm/etc/pam.d/$service"
done

modules=java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.sql,java.xml
modules=$modules,jdk.charsets,jdk.httpserver,jdk.jcmd,jdk.management,jdk.net,jdk.unsupported
if ! "$jdk/bin/jlink" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 --add-modules $modules --no-header-files \
    --no-man-pages --output "$stage/quorate-runtime/all/$lib/runtime"; then
    echo "packages: quorate-runtime is left out: jlink failed (install the JDK's jmods)" >&2
    rm -rf "$stage/quorate-runtime"
fi

for package in "$stage"/*; do
    package=${package##*/}
    mkdir -p "$stage/$package/deb/usr/share/doc/$package"
    gzip -9n > "$stage/$package/deb/usr/share/doc/$package/changelog.Debian.gz" <<END
quorate ($version) unstable; urgency=medium

  * See /usr/share/doc/quorate/CHANGELOG.md.

 -- $maintainer  $(date -u -R -d "$timestamp")
END
done

set -- "$source" "$target/packages" "$version" "$timestamp" "$maintainer"
sh "$source/dist/packaging/src/main/packages/packager.sh" "$@"
[ "$arm64" = no ] || sh "$source/dist/packaging/src/main/packages/arm64.sh" "$@"
cd "$target/packages"
sha256sum quorate* > SHA256SUMS
