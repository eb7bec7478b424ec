# shellcheck shell=sh
# Prints the state of this node as JSON. It changes nothing, and works before Quorate is installed.

# Each line of $packages has the name, the version and the time of installation.
if [ -e /etc/debian_version ]; then
    format=deb architecture=$(dpkg --print-architecture)
    packages=$(dpkg-query -W -f '${db:Status-Status} ${Package} ${Version} ${db-fsys:Last-Modified}\n' 'quorate*' \
        2>/dev/null | sed -n 's/^installed //p')
else
    format=rpm architecture=$(rpm --eval '%{_arch}') || exit
    packages=$(rpm -qa --queryformat '%{NAME} %{VERSION}-%{RELEASE} %{INSTALLTIME}\n' 'quorate*')
fi

# Another user may have got the pid of a dead daemon.
runs() {
    pid=$(cat "/run/cluster/$1.pid" 2>/dev/null) && grep -qs '^Uid:.0[^0-9]' "/proc/$pid/status" &&
        grep -qs org.quorate "/proc/$pid/cmdline"
}

# An installation restarts nothing, so daemons that are older than the package run the version before it.
is_stale() {
    installed=$(echo "$packages" | awk '$1 == "quorate" { print $3 }')
    runs cmand && [ "$(stat -c %Y /run/cluster/cmand.pid)" -lt "${installed:-0}" ]
}

whether() {
    if "$@"; then echo true; else echo false; fi
}

cat <<END
{
  "format": "$format",
  "architecture": "$architecture",
  "versions": {$(echo "$packages" | awk 'NF { printf "%s\"%s\": \"%s\"", (NR > 1 ? ", " : ""), $1, $2 }')},
  "has_config": $(whether test -e /etc/cluster/cluster.conf),
  "has_key": $(whether test -e /etc/cluster/authkey),
  "member": $(whether runs cmand),
  "running": $(whether runs rgmanager),
  "stale": $(whether is_stale)
}
END
