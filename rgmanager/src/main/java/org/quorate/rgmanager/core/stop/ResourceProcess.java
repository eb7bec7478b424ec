package org.quorate.rgmanager.core.stop;

/**
 * A living process of a resource.
 *
 * @param isRoot whether its parent is no process of the resource
 * @param isMain whether a pid file names it as the program that the stop was meant for
 */
public record ResourceProcess(long pid, boolean isRoot, boolean isMain, Signals signals) {
    /** What a process does about signals, which tells whether it can be in an orderly shutdown. */
    public enum Signals {
        /** It has no handler at all, like sleep(1), or it is stopped and cannot run one. */
        NONE,
        /** It has handlers, as each shell has, but SIGTERM would end it at once. */
        HANDLES_OTHERS,
        /** It catches or blocks SIGTERM. */
        HANDLES_TERM,
        IGNORES_TERM
    }
}
