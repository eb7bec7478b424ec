package org.quorate.tools.given;

import org.quorate.event.ClusterEvent;
import org.quorate.event.store.EventRecorder;
import org.quorate.system.Paths;
import org.quorate.tools.ccs.Login;

/** The record's entries for commands. A daemon sees only that root gives an order; the command knows the login. */
public record GivenCommands(Paths paths) {
    /** The user, and behind it in brackets the login that has become that user. */
    public static String caller() {
        String user = System.getProperty("user.name");
        String login = Login.ofCaller();
        return login.isEmpty() || login.equals(user) ? user : user + " (" + login + ")";
    }

    /** The login in a result of {@link #caller}; the user if it has none. */
    public static String loginOf(String caller) {
        return caller.replaceFirst("^\\S+ \\((.*)\\)$", "$1");
    }

    /** Records a command that is about to act. The words must not include its arguments. */
    public void record(String words) {
        EventRecorder.ofCommand(paths).recordNow(new ClusterEvent.CommandGiven(words, caller()));
    }

    /** Records a command only if there is a login to name, because its order says all the rest. */
    public void recordLogin(String words) {
        if (!caller().equals(System.getProperty("user.name"))) {
            record(words);
        }
    }
}
