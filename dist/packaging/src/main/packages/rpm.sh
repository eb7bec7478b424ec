# Maps rpm's calls to the hooks. $1 is the number of versions that are installed afterwards.
case $step:${1:-} in
    pre:1) before_install ;;
    pre:*) before_upgrade ;;
    post:1) after_install ;;
    post:*) after_upgrade ;;
    trigger:*) cat >/dev/null; after_trigger ;;
    preun:0) before_remove ;;
    postun:0) after_remove ;;
esac
