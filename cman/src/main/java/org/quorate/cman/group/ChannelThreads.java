package org.quorate.cman.group;

import org.jgroups.util.DefaultThreadFactory;

/**
 * The threads of a channel: virtual for single messages, platform threads for receivers, sender and timer, which are
 * those that JGroups names. A virtual receiver would be woken through two pollers, and queue behind all deliveries.
 */
final class ChannelThreads extends DefaultThreadFactory {
    ChannelThreads() {
        super("jgroups", true, true);
        use_vthreads = true;
    }

    @Override
    public Thread newThread(Runnable task, String name) {
        return Thread.ofPlatform().daemon().name(name).unstarted(task);
    }
}
