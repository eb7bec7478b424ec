package org.quorate.rgmanager.crm;

import java.util.List;

/** A command's exit status, and the lines of its standard output and standard error. */
record Answer(int status, List<String> out, List<String> err) {
    // Pacemaker's exit codes.
    static final int FAILED = 1;
    static final int USAGE = 64;
    static final int NO_SUCH = 105;

    static final Answer DONE = printing(List.of());

    /** Silent, because agents ask for absent attributes in every check. */
    static final Answer ABSENT = new Answer(NO_SUCH, List.of(), List.of());

    static Answer printing(String line) {
        return printing(List.of(line));
    }

    static Answer printing(List<String> lines) {
        return new Answer(0, lines, List.of());
    }

    static Answer failure(int status, String message) {
        return new Answer(status, List.of(), List.of(message));
    }

    /** The form that the shell client reads. Each line has a prefix, so that no value can pass for the exit status. */
    String encoded() {
        var text = new StringBuilder();
        out.forEach(line -> text.append("out ").append(line.replace("\n", "\nout ")).append('\n'));
        err.forEach(line -> text.append("err ").append(line.replace("\n", "\nerr ")).append('\n'));
        return text.append("exit ").append(status).append('\n').toString();
    }
}
