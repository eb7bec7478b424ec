package org.quorate.ccsd.nodeagent.minutes;

import java.nio.ByteBuffer;
import java.util.List;
import org.quorate.event.store.Slot;

/**
 * One look of a node at itself. Each length is that of a trouble so far, and 0 without it.
 *
 * @param run          the start of ccsd that has taken it
 * @param tokenMillis  0 if no cmand is in the cluster, or ccsd is ending
 * @param pausedMillis the time since the sample before, if the node stood still in it
 * @param jumpMillis   by how much the wall clock has been set forward since the sample before
 * @param beatMillis   for how long cmand has sent no heartbeat while ccsd ran
 * @param unheard      the members that cmand has not heard for {@code unheardMillis}, separated by blanks
 * @param downMillis   for how long the interface {@code link} has had no carrier
 * @param diskMillis   for how long no sample has reached the disk
 */
record Sample(Run run, long wallMillis, int tokenMillis, int pausedMillis, int jumpMillis, int beatMillis,
        int unheardMillis, String unheard, int downMillis, String link, int diskMillis, Strain strain) {
    /**
     * One start of ccsd.
     *
     * @param kernel    differs for each boot of the kernel
     * @param userSpace also differs for each boot of a container
     */
    record Run(int kernel, int userSpace, long beganMillis) {}

    /** The sample of a node that is in no cluster. */
    static Sample outside(Run run, long wallMillis) {
        return new Sample(run, wallMillis, 0, 0, 0, 0, 0, "", 0, "", 0, Strain.NONE);
    }

    static Sample read(ByteBuffer slot) {
        return new Sample(new Run(slot.getInt(), slot.getInt(), slot.getLong()), slot.getLong(), slot.getInt(),
                slot.getInt(), slot.getInt(), slot.getInt(), slot.getInt(), Slot.text(slot), slot.getInt(),
                Slot.text(slot), slot.getInt(), new Strain(slot.get(), slot.get(), slot.get(), slot.get(),
                        slot.getInt()));
    }

    ByteBuffer write(ByteBuffer slot) {
        slot.putInt(run.kernel()).putInt(run.userSpace()).putLong(run.beganMillis()).putLong(wallMillis)
                .putInt(tokenMillis).putInt(pausedMillis).putInt(jumpMillis).putInt(beatMillis).putInt(unheardMillis);
        Slot.putText(slot, unheard).putInt(downMillis);
        return Slot.putText(slot, link).putInt(diskMillis).put((byte) strain.stolen()).put((byte) strain.cpu())
                .put((byte) strain.memory()).put((byte) strain.io()).putInt(strain.oomKills());
    }

    boolean isInCluster() {
        return tokenMillis > 0;
    }

    List<String> unheardNodes() {
        return unheard.isEmpty() ? List.of() : List.of(unheard.split(" ", -1));
    }
}
