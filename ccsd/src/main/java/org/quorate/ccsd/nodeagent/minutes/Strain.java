package org.quorate.ccsd.nodeagent.minutes;

/**
 * How hard pressed the machine has lately been. All but the kills are percentages of the time.
 *
 * @param oomKills the processes that the OOM killer has ended since the reading before
 */
record Strain(int stolen, int cpu, int memory, int io, int oomKills) {
    static final Strain NONE = new Strain(0, 0, 0, 0, 0);

    /** The highest shares, and all kills. */
    Strain and(Strain other) {
        return new Strain(Math.max(stolen, other.stolen), Math.max(cpu, other.cpu), Math.max(memory, other.memory),
                Math.max(io, other.io), oomKills + other.oomKills);
    }
}
