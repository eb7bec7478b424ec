package org.quorate.tools.admin.postgres;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.config.xml.Problem;
import org.quorate.tools.admin.change.WrongInput;

/** The changes that a command line asks for. */
record SettingsEdit(Map<String, String> settings, List<String> added, List<String> removed) {
    SharedSettings applyTo(SharedSettings old) throws WrongInput {
        var next = old;
        for (var setting : settings.entrySet()) {
            String name = setting.getKey().strip();
            if (!name.matches("[A-Za-z_][\\w.]*")) {
                throw new WrongInput(Problem.quoted(name) + " is not the name of a setting");
            }
            next = next.with(name, setting.getValue().strip());
        }
        var rules = new LinkedHashSet<>(old.rules().stream().map(SettingsEdit::tidy).toList());
        for (String rule : removed) {
            if (!rules.remove(tidy(rule))) {
                throw new WrongInput("cluster.conf has no such rule; 'quorate postgres show' lists them");
            }
        }
        for (String rule : added) {
            if (!SharedSettings.parse("", tidy(rule) + ";").rules().equals(List.of(tidy(rule)))
                    || rule.strip().lines().count() != 1) {
                throw new WrongInput("a rule is one line, with its double quotes in pairs and any semicolon between"
                        + " them; repeat --add-rule for several");
            }
            rules.add(tidy(rule));
        }
        return new SharedSettings(next.settings(), List.copyOf(rules));
    }

    /** A line that was pasted from pg_hba.conf has its columns. */
    private static String tidy(String rule) {
        return rule.strip().replaceAll("\\h+(?=([^\"]*+\"[^\"]*+\")*+[^\"]*+$)", " ");
    }
}
