package org.quorate.cli;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/** The check for arguments from a terminal that is not UTF-8. Java has replaced their bytes before we see them. */
public final class GarbledArguments {
    private GarbledArguments() {}

    /** Whether an argument or a typed answer has lost bytes. */
    public static boolean isGarbled(String text) {
        return text.indexOf('\uFFFD') >= 0;
    }

    /** Prints the {@link #refusal}, and says whether there is one. */
    public static boolean refuse(String program, List<String> arguments, PrintStream err) {
        var refusal = refusal(arguments);
        refusal.ifPresent(line -> err.println(program + ": " + line));
        return refusal.isPresent();
    }

    /** The line that refuses the first such argument, by its position: it may be a password. */
    public static Optional<String> refusal(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            if (isGarbled(arguments.get(i))) {
                return Optional.of("argument " + (i + 1) + " is not UTF-8; set the terminal to UTF-8 and type it"
                        + " again");
            }
        }
        return Optional.empty();
    }
}
