package org.quorate.rgmanager.core.rule;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.config.xml.Element;

/**
 * How an OCF agent takes new values while its resource runs. Pacemaker reads the metadata in the same way.
 *
 * @param action     the agent's word for it
 * @param parameters those that it can take
 */
record OcfReload(String action, List<String> parameters) {
    /** The action of agents before OCF 1.1. Since then, it makes a server read its own files, and is of no use here. */
    static final String FORMER_ACTION = "reload";

    private static final Pattern SINCE_1_1 = Pattern.compile("(1\\.0*[1-9]|[2-9]).*");

    /** Empty if the agent cannot. */
    static Optional<OcfReload> of(Element metaData) {
        boolean current = metaData.child("version").map(version -> version.text().strip())
                .filter(SINCE_1_1.asMatchPredicate()).isPresent();
        String action = current ? AgentApi.OCF.word("reconfig") : FORMER_ACTION;
        var parameters = metaData.children("parameters").flatMap(all -> all.children("parameter"))
                .filter(one -> current ? isSet(one, "reloadable") : !isSet(one, "unique"))
                .flatMap(one -> one.attribute("name").stream()).toList();
        return metaData.children("actions").flatMap(all -> all.children("action"))
                .filter(one -> one.attribute("name", "").equals(action)).findFirst()
                .map(_ -> new OcfReload(action, parameters));
    }

    private static boolean isSet(Element parameter, String flag) {
        return parameter.attribute(flag, "").matches("(?i)1|true|yes|y|on");
    }
}
