package org.quorate.rgmanager.core.attribute;

/**
 * The age of one copy of a table. A later copy has all that an earlier one had agreed on.
 *
 * @param era    grows with each change of the keepers; for passing values, with each agreement
 * @param writes how many writes the copy has seen in that era
 */
public record Stamp(long era, long writes) implements Comparable<Stamp> {
    public static final Stamp NONE = new Stamp(0, 0);

    Stamp next() {
        return new Stamp(era, writes + 1);
    }

    @Override
    public int compareTo(Stamp other) {
        return era == other.era ? Long.compare(writes, other.writes) : Long.compare(era, other.era);
    }
}
