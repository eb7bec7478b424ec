package org.quorate.conga.legacy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.config.Secrets;

/** A function call in a batch. A variable has one value, or the entries of a list. */
record Call(String module, String sequence, String function, Map<String, List<String>> variables) {
    static final String CLUSTER_CONF = "cluster.conf";

    List<String> list(String variable) {
        return variables.getOrDefault(variable, List.of());
    }

    String text(String variable) {
        return list(variable).stream().findFirst().orElse("");
    }

    /** The variables that hold no secret, for the audit log. */
    String arguments() {
        var shown = new TreeMap<>(variables);
        shown.keySet().removeIf(name -> name.equals(CLUSTER_CONF) || Secrets.isSecret(name));
        return shown.toString();
    }
}
