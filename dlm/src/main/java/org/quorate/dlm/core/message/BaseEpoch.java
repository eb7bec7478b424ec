package org.quorate.dlm.core.message;

/**
 * The epoch that a dlmd's knowledge is of.
 *
 * @param epoch  its number, 0 for none
 * @param lowest the lowest node id of the dlmds in it, since two partitions may give one number to their epochs
 */
public record BaseEpoch(long epoch, int lowest) implements Comparable<BaseEpoch> {
    /** No epoch yet. */
    public static final BaseEpoch NONE = new BaseEpoch(0, 0);

    @Override
    public int compareTo(BaseEpoch other) {
        int epochs = Long.compare(epoch, other.epoch);
        return epochs != 0 ? epochs : Integer.compare(lowest, other.lowest);
    }
}
