package org.quorate.demo.site;

import java.util.Locale;

/** The directions in which the switches pass a blade's traffic. */
public enum Links {
    /** Everything: the cables are as they should be. */
    BOTH,
    /** The blade hears the others, and nobody hears it. */
    IN,
    /** The others hear the blade, and it hears nobody. */
    OUT,
    /** Everything but multicast to the blade: a switch that has forgotten its groups. */
    NO_MULTICAST,
    /** Nothing, though the carrier stays: a switch that has lost its mind. */
    NONE,
    /** Nothing and no carrier: the cables are pulled out. */
    UNPLUGGED;

    /** The name by which {@code site.sh} knows it. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
