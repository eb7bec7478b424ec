package org.quorate.tools.pacemaker.cib;

import java.util.List;

/**
 * The agent of a primitive resource.
 *
 * @param standard the class: {@code ocf}, {@code lsb}, {@code systemd}, {@code stonith}, ...
 * @param provider empty unless the class is {@code ocf}
 */
public record Agent(String standard, String provider, String type) {
    /** Whether it is an OCF agent of one of these types, from any provider. */
    public boolean isOcf(String... types) {
        return standard.equals("ocf") && List.of(types).contains(type);
    }

    /** Whether it is a fence agent. */
    public boolean fences() {
        return standard.equals("stonith");
    }

    @Override
    public String toString() {
        return standard + ":" + (provider.isEmpty() ? "" : provider + ":") + type;
    }
}
