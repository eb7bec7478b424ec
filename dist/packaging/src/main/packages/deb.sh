# Maps dpkg's calls to the hooks.
case $step:$1 in
    preinst:install) before_install ;;
    preinst:upgrade) before_upgrade ;;
    postinst:configure) if [ -z "${2:-}" ]; then after_install; else after_upgrade; fi ;;
    postinst:triggered) after_trigger ;;
    prerm:remove) before_remove ;;
    postrm:remove) after_remove ;;
    postrm:abort-install) ! has cancel_install || cancel_install ;;
    postrm:purge) purge ;;
esac
