package org.quorate.systemtest.kit;

/** A blade's own {@code reboot} resets it at once, so its peers fence it while it is already booting again. */
public final class BladeReboot {
    /** A script after which {@code reboot} without options first stops the daemons, as on a real machine. */
    public static final String MAKE_ORDERLY = "sed -i '1a [ $# != 0 ] || for one in rgmanager fenced cman ccsd;"
            + " do /etc/init.d/$one stop; done' /usr/sbin/reboot";

    private BladeReboot() {}
}
