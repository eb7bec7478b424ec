package org.quorate.cli;

import java.util.List;
import java.util.Optional;

/** The check for arguments from a terminal that is not UTF-8. Java has replaced their bytes before we see them. */
public final class GarbledArguments {
    private GarbledArguments() {}

    /** The line that refuses the first such argument, by its position: it may be a password. */
    public static Optional<String> refusal(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i).indexOf('\uFFFD') >= 0) {
                return Optional.of("argument " + (i + 1) + " is not UTF-8; set the terminal to UTF-8 and type it"
                        + " again");
            }
        }
        return Optional.empty();
    }
}
