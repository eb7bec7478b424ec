package org.quorate.rgmanager.core.rule;

/**
 * Something said while types, resources or the tree were read, in the order in which it was said.
 *
 * @param stream where rg_test prints it
 * @param odd    whether somebody may have made a mistake; that something is done as cluster.conf asks is no warning
 * @param text   one line
 */
public record Diagnostic(Stream stream, boolean odd, String text) {
    /** Where rg_test prints a message. */
    public enum Stream { OUTPUT, ERROR }

    public static Diagnostic output(String text) {
        return new Diagnostic(Stream.OUTPUT, true, text);
    }

    public static Diagnostic error(String text) {
        return new Diagnostic(Stream.ERROR, true, text);
    }

    /** Something is done as cluster.conf asks. */
    static Diagnostic asAsked(String text) {
        return new Diagnostic(Stream.OUTPUT, false, text);
    }
}
