package org.quorate.tools.admin.setup;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A person who types these answers, and then Ctrl-D. */
final class ScriptedTerminal implements Terminal {
    final List<String> screen = new ArrayList<>();
    private final Deque<String> answers;

    ScriptedTerminal(String... answers) {
        this.answers = new ArrayDeque<>(List.of(answers));
    }

    @Override
    public void say(String line) {
        screen.add(line);
    }

    @Override
    public Optional<String> read(String prompt, boolean secret) {
        screen.add(prompt);
        return Optional.ofNullable(answers.poll());
    }
}
