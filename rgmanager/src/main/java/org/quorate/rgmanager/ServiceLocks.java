package org.quorate.rgmanager;

import java.io.Closeable;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Part;

/** The locks of services, as the loop needs them. Answers come as events. */
interface ServiceLocks extends Closeable {
    /** Begins to wait for a lock; {@code number} comes back with the answer. */
    void take(ServiceName service, long number);

    /** Gives a lock up, granted or waited for. */
    void drop(ServiceName service);

    /** Begins to wait for the lock of what a service is made of; others may hold it too if it is shared. */
    void takePart(Part part, boolean shared, long number);

    /** Lets others hold the lock of a part too. */
    void sharePart(Part part);

    /** Gives the lock of a part up, granted or waited for. */
    void dropPart(Part part);

    /** Takes the second lock of a VM, unless another node tries it just now. */
    void takeArrival(ServiceName vm, long number);

    /** Gives the second lock of a VM up, granted or not. */
    void dropArrival(ServiceName vm);

    /** Looks whether any node holds the second lock of a VM. */
    void tryArrival(ServiceName vm, long number);
}
