#!/bin/sh
# Makes the installation tree, dist/target/root, from what the build has left. Run by Maven in the phase "package".
#
#   assemble.sh SOURCE-TREE CACHES CONSOLE      yes or no: whether to make start-up caches, and to include Conga
set -eu
# The order of files and the times inside jars must not depend on the builder.
export LC_ALL=C.UTF-8 TZ=UTC

source=$1 caches=$2 console=$3
dist=$source/dist
tree=$dist/target/root
lib=$tree/usr/lib/quorate

rm -rf "$tree"
mkdir -p "$tree"
cp -R "$dist/src/main/tree/." "$tree"
# SELinux labels programs by their directory. The link keeps the old path working.
install -D -m 755 "$lib/launch" "$tree/usr/libexec/quorate/launch"
ln -sf ../../libexec/quorate/launch "$lib/launch"

JAVA=$(sh "$lib/launcher/which-java")
sh "$dist/src/main/assemble/jars.sh" "$source" "$lib" "$JAVA" "$console"

# put FROM TO MODE: the files of a folder, if there is one
put() {
    [ -d "$1" ] || return 0
    mkdir -p "$2"
    for file in "$1"/*; do
        [ -f "$file" ] || continue
        cp "$file" "$2"
        chmod "$3" "$2/${file##*/}"
    done
}

put "$source/etc/init.d" "$tree/etc/init.d" 755
put "$source/etc/sysconfig" "$tree/etc/sysconfig" 644
put "$source/etc/logrotate.d" "$tree/etc/logrotate.d" 644
put "$source/etc/apparmor.d" "$tree/etc/apparmor.d/abstractions/base.d" 644
put "$source/etc/needrestart" "$tree/etc/needrestart/conf.d" 644
put "$source/etc/firewalld" "$tree/usr/lib/firewalld/services" 644
put "$source/etc/udev" "$tree/usr/lib/udev/rules.d" 644
put "$source/etc/sysusers.d" "$tree/usr/lib/sysusers.d" 644
# For cluster.conf and the key, which the administrator makes.
mkdir -p "$tree/etc/cluster"
put "$source/etc/systemd" "$tree/usr/lib/systemd/system" 644
# By the name of its init script too: else systemd makes a unit of that, which the others do not know.
ln -s cmand.service "$tree/usr/lib/systemd/system/cman.service"
# Always on: it does nothing until ccsd has listed what to guard.
mkdir "$tree/usr/lib/systemd/system/sysinit.target.wants"
ln -s ../quorate-boot-guard.service "$tree/usr/lib/systemd/system/sysinit.target.wants"
put "$source/etc/cluster" "$tree/usr/share/doc/quorate/examples" 644
put "$source/agents/scripts/src/main/sh" "$tree/usr/share/cluster" 755
# Pacemaker's commands, which only agents have in their PATH.
install -D -m 755 "$source/rgmanager/src/main/crm/client" "$tree/usr/libexec/quorate/crm/client"
for name in attrd_updater cibadmin crm_attribute crm_master crm_mon crm_node crm_resource pacemakerd; do
    ln -s client "$tree/usr/libexec/quorate/crm/$name"
done
"$JAVA" -XX:TieredStopAtLevel=1 -cp "$dist/target/classes:$dist/target/build-lib/commonmark.jar" org.quorate.dist.ManualPages \
    "$source/docs/man" "$tree/usr/share/man"
# The pages of docs/ are installed beside the README, so the links between them change.
doc=$tree/usr/share/doc/quorate
cp -R "$source/docs/." "$source"/*.md "$source/LICENSE" "$doc"
# The developers' pages stay in the sources, so a link to one of them becomes its text.
rm -r "$doc/build-site" "$doc/site" "${doc:?}/dev" "$doc/CONTRIBUTING.md"
sed -Ei 's,\[([^]]*)\]\((docs/dev/|CONTRIBUTING\.md)[^)]*\),\1,g' "$doc"/*.md
sed -i 's,](docs/,](,g; s,](\.\./etc/cluster/,](examples/,g; s,](\.\./,](,g' "$doc"/*.md
sed -i 's,](\.\./\.\./,](../,g' "$doc"/*/*.md
sed -n '/^```nft/,/^```/{/^```/!p}' "$doc/install.md" > "$doc/examples/nftables.conf"
# What is only read by others is not run: rgmanager takes every executable file there for an agent.
for file in "$tree"/usr/share/cluster/* "$tree"/etc/init.d/*-functions; do
    case $file in *.sh) ;; *) [ ! -f "$file" ] || chmod 644 "$file" ;; esac
done

echo "${JAVA%/bin/java}" > "$lib/jdk"
put "$source/fenced/src/main/agents" "$tree/usr/share/quorate/fence" 755
put "$source/rgmanager/src/main/sbin" "$tree/usr/sbin" 755
put "$source/qdisk/arbiter/src/main/sh" "$tree/usr/sbin" 755
install -m 644 "$lib/launcher/java.sh" "$lib-arbiter"
while read -r name kind _ main; do
    case $name in '' | \#*) continue ;; esac
    case $console$main in noorg.quorate.conga.*) continue ;; esac
    case $kind in
        fence) ln -s ../../../libexec/quorate/launch "$tree/usr/share/quorate/fence/$name" ;;
        inner | helper) ln -s launch "$lib/$name" ;;
        *) ln -s ../libexec/quorate/launch "$tree/usr/sbin/$name" ;;
    esac
done < "$lib/programs"
# An ordinary user may look at the cluster, and on Debian has no sbin in the path.
mkdir -p "$tree/usr/bin"
ln -s ../libexec/quorate/launch "$tree/usr/bin/quorate"
# Debian's fence-agents has a program of that name in usr/sbin, which speaks to another fenced and would replace this one.
mkdir -p "$tree/usr/local/sbin"
ln -s ../../libexec/quorate/launch "$tree/usr/local/sbin/fence_ack_manual"

sh "$dist/src/main/assemble/libdlm.sh" "$source" "$tree"

# For "quorate demo".
cp -R "$source/demo/src/main/site" "$tree/usr/share/quorate"

completions=$tree/usr/share/bash-completion/completions
mkdir -p "$completions"
"$tree/usr/sbin/quorate" generate-completion > "$completions/quorate"
"$JAVA" -cp "$dist/target/classes" org.quorate.dist.Completions "$source/docs/man" "$tree"

if [ "$caches" = yes ]; then
    sh "$dist/src/main/assemble/train.sh" "$source" "$tree"
fi

sh "$lib/training/contents.sh" "$lib"
