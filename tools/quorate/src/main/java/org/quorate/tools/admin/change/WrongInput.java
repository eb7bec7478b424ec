package org.quorate.tools.admin.change;

import java.io.IOException;
import java.util.Collection;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Spelling;

/** A mistake in what the user has typed. The command exits with 2. */
public final class WrongInput extends IOException {
    private static final long serialVersionUID = 1;

    /** The message is one line that says what to do. */
    public WrongInput(String message) {
        super(message);
    }

    /** A name that does not exist, with the nearest that does, or else with the advice. */
    public static WrongInput unknown(String kind, String name, Collection<String> known, String advice) {
        return new WrongInput("there is no " + kind + " " + Problem.quoted(name) + "; "
                + Spelling.near(name, known).orElse(advice));
    }
}
