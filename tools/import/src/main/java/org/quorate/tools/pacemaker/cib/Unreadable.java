package org.quorate.tools.pacemaker.cib;

import org.quorate.tools.pacemaker.output.Origin;

/** A file that cannot be imported at all. The message says what is wrong and what to do. */
public final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Origin.Input input;
    private final int line;

    /** A fault in a line of a file; line 0 stands for the whole file. */
    public Unreadable(Origin.Input input, int line, String message) {
        super(message, null, false, false);
        this.input = input;
        this.line = line;
    }

    /** The file. */
    public Origin.Input input() {
        return input;
    }

    /** The message with its place, given the name of the file. */
    public String line(String file) {
        return file + (line > 0 ? ":" + line : "") + ": " + getMessage();
    }
}
