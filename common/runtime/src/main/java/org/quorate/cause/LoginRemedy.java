package org.quorate.cause;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The advice for a refusal by ssh or sudo on the way to another machine. The first that fits counts. */
public enum LoginRemedy {
    /** The machine has another key than the one in known_hosts. */
    CHANGED_HOST_KEY("^(\\S+ )?[Hh]ost key for \\S+ has changed",
            "If that machine was installed anew, remove its old key with 'ssh-keygen -R'"),
    /** The machine is not in known_hosts. */
    UNKNOWN_HOST_KEY("^Host key verification failed", "Log in once with ssh, and accept the key if it is right"),
    /** The server takes keys, but none of ours. */
    KEY_REFUSED("^(\\S+: )?Permission denied \\([a-z,-]*publickey", "Install your key there with ssh-copy-id"),
    /** The server takes no keys. */
    NO_KEYS("^(\\S+: )?Permission denied \\([a-z]", "Set PubkeyAuthentication in its sshd_config"),
    /** sudo has got a wrong password. */
    WRONG_PASSWORD("^sudo(-rs)?: .*(incorrect password attempt|Authentication failed)",
            "Try again with the password of your user on that machine"),
    /** sudo wants a password, and there was no terminal to ask for it. */
    PASSWORD_REQUIRED("^sudo(-rs)?: (a password|interactive authentication) is required",
            "Run this on a terminal, which asks for it, or give the user NOPASSWD in sudoers there"),
    /** sudo wants a terminal. */
    TERMINAL_REQUIRED("^sudo: sorry, you must have a tty", "Turn off requiretty in sudoers there"),
    /** The user may not use sudo. */
    NO_SUDO_RIGHT("^\\S+ is not (in the sudoers file|allowed to run sudo)|^Sorry, user \\S+ (is|may) not ",
            "Let the user run all commands in sudoers there, or log in as root"),
    /** There is no sudo. */
    NO_SUDO("sudo: (command )?not found$", "Install the package sudo there, or log in as root"),
    /** There is no ssh. */
    NO_SSH("^Cannot run program \"ssh\"|(env|setsid): .*\\bssh\\W{0,3}: No such file",
            "Install the package openssh-client (openssh-clients on RHEL)");

    private final Pattern words;
    private final String advice;

    LoginRemedy(String words, String advice) {
        this.words = Pattern.compile(words);
        this.advice = advice;
    }

    /** The refusal that an output shows, if any. */
    public static Optional<LoginRemedy> of(FailureCause cause) {
        return Stream.of(values()).filter(remedy -> cause.says(remedy.words)).findFirst();
    }

    /** The cause, and then the advice if there is any. It has no full stop of ours at its end, and may be empty. */
    public static String explain(FailureCause cause) {
        return cause.with(of(cause).map(remedy -> remedy.advice));
    }
}
