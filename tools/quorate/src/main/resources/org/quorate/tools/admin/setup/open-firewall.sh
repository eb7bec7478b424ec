# shellcheck shell=sh
# Opens this machine's firewall, now and at boot, and says in one line what it did. Each argument is a port such as
# 5405/udp, a port for one sender such as 21065/tcp@node1, or a protocol such as igmp.
#
# After --admit or --dismiss, all arguments are one port for single senders, whose rules are added or removed. That
# happens only if the firewall has rules for single senders of that port already.
set -eu

# split PORT: sets number, protocol and sender.
split() {
    number=${1%%/*} protocol=${1#*/} sender=${1#*@}
    protocol=${protocol%@*}
}

# resolve WHAT...: prints them, with each address of a sender in place of its name.
resolve() {
    for what; do
        case $what in *@*) ;; *) echo "$what"; continue ;; esac
        getent ahosts "${what#*@}" | sed "s, .*,,; s,^,${what%@*}@," | sort -u | grep . ||
            { echo "${what#*@} does not resolve; correct /etc/hosts or DNS" >&2; exit 1; }
    done
}

# Every active zone, because the cluster's links may be in any. A reload would drop other rules that are not saved.
open_firewalld() {
    zones=$({ firewall-cmd --get-default-zone; firewall-cmd --get-active-zones; } | grep -o '^[^ ]*' | sort -u)
    ports=$(printf -- '--add-port=%s\n' "$@" | grep / | grep -v @ || :)
    protocols=$(printf -- '--add-protocol=%s\n' "$@" | grep -v / || :)
    for zone in $zones; do
        for options in ${ports:+"$ports"} ${protocols:+"$protocols"}; do
            firewall-cmd --permanent --zone="$zone" $options > /dev/null
            firewall-cmd --zone="$zone" $options > /dev/null
        done
        for what; do
            case $what in *@*:*) family=ipv6 ;; *@*) family=ipv4 ;; *) continue ;; esac
            split "$what"
            rule="rule family=$family source address=$sender port port=$number protocol=$protocol accept"
            firewall-cmd --permanent --zone="$zone" "--$verb-rich-rule=$rule" > /dev/null
            firewall-cmd --zone="$zone" "--$verb-rich-rule=$rule" > /dev/null
        done
    done
    echo "$result in firewalld's zones $(echo "$zones" | paste -s -d ' ')"
}

open_ufw() {
    for port; do
        split "$port"
        case $port in
            *@*) ufw ${deleting:+delete} allow from "$sender" to any port "$number" proto "$protocol" > /dev/null ;;
            */*) ufw allow "$port" > /dev/null ;;
        esac
    done
    echo "$result in ufw"
}

# input_chains: prints FAMILY TABLE CHAIN for each chain that filters what arrives.
input_chains() {
    nft list chains 2> /dev/null | awk '$1 == "table" { table = $2 " " $3 } $1 == "chain" { chain = $2 }
        /type filter hook input/ && table ~ /^i/ { print table, chain }'
}

# An accept in one chain does not override a drop in another, so each gets the rules. Only chains of the saved rule
# set count: a rule for another program's chain would make the whole file fail at boot.
open_nftables() {
    saved=/etc/sysconfig/nftables.conf
    [ -e $saved ] || saved=/etc/nftables.conf
    opened=no
    while [ -r $saved ] && read -r chain; do
        nft_rules "$chain" "$@" | { echo 'flush ruleset'; awk 1 $saved -; } 2> /dev/null |
            nft -c -f - 2> /dev/null || continue
        opened=yes
        nft_rules "$chain" "$@" | while read -r rule; do "${verb}_nft_rule" "$chain" "$rule"; done
    done <<END
$(input_chains)
END
    [ $opened = yes ] || { echo "its rules do not come from $saved; open $* by hand" >&2; exit 1; }
    echo "$result in nftables and in $saved"
}

# nft_rules CHAIN WHAT...
nft_rules() (
    chain=$1
    shift
    for what; do
        split "$what"
        # A table of one family takes no address of the other.
        case "${chain%% *} $what" in
            'ip '*@*:*) continue ;;
            *@*:*) match="ip6 saddr $sender $protocol dport $number" ;;
            'ip6 '*@*) continue ;;
            *@*) match="ip saddr $sender $protocol dport $number" ;;
            */*) match="$protocol dport $number" ;;
            *) match="meta l4proto $what" ;;
        esac
        echo "insert rule $chain $match accept comment \"quorate $what\""
    done
)

# saved_rules CHAIN: those that this script has appended, and those in the chain's own block.
saved_rules() {
    awk -v wanted="$1" '$1 == "table" { table = $2 " " $3 } $1 == "chain" { chain = $2 }
        $1 !~ /^#/ && ($2 == "rule" ? $3 " " $4 " " $5 : table " " chain) == wanted' $saved
}

# add_nft_rule CHAIN RULE: a rule with our comment stays as it is, since the administrator may have narrowed it.
add_nft_rule() {
    mark=${2##* comment }
    nft "list chain $1" | grep -qF "$mark" || nft "$2"
    ! saved_rules "$1" | grep -qF "$mark" || return 0
    { awk 1 $saved; echo "$2"; } | save
}

# remove_nft_rule CHAIN RULE
remove_nft_rule() {
    mark=${2##* comment }
    for handle in $(nft -a "list chain $1" | grep -F "$mark" | sed 's/.* handle //'); do
        nft "delete rule $1 handle $handle"
    done
    # A line with braces has more than the rule.
    ! grep -qF "$mark" $saved || awk -v mark="$mark" '!index($0, mark) || /[{}]/' $saved | save
}

# save: replaces the saved rules by its input.
save() {
    file=$(readlink -f $saved)
    cp -a "$file" "$file.quorate"
    cat > "$file.quorate"
    sync "$file.quorate"
    mv "$file.quorate" "$file"
    sync "${file%/*}"
}

# has_senders PORT: whether the firewall admits single senders to it.
has_senders() {
    split "$1"
    case $firewall in
        firewalld) firewall-cmd --list-rich-rules | grep -q "source address=.* port=\"$number\"" ;;
        ufw) ufw status | grep -q "^$number/$protocol  *ALLOW  *[0-9a-f]" ;;
        nftables) nft list ruleset | grep -qF "\"quorate $number/$protocol@" ;;
        none) return 1 ;;
    esac
}

open_none() {
    echo 'none of firewalld, ufw and nftables filters its input'
}

[ "$(id -u)" = 0 ] || { echo 'only root may change the firewall; run the command with sudo' >&2; exit 1; }
if firewall-cmd --state > /dev/null 2>&1; then
    firewall=firewalld
elif ufw status 2> /dev/null | grep -qx 'Status: active'; then
    firewall=ufw
elif [ -n "$(input_chains)" ]; then
    firewall=nftables
else
    firewall=none
fi
verb=add result=opened deleting=''
case $1 in
    --admit | --dismiss)
        [ "$1" = --admit ] || verb=remove result=closed deleting=yes
        shift
        has_senders "$1" || exit 0
        ;;
esac
resolved=$(resolve "$@")
set -- $resolved
"open_$firewall" "$@"
