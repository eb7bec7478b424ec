package org.quorate.tools.admin.service;

import java.util.regex.Pattern;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.Element;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.service.Seconds;

/** The argument {@code ACTION[:DEPTH]=TIME} of {@code quorate service set --limit}. */
record ActionLimit(String action, String depth, long seconds) {
    private static final Pattern FORM = Pattern.compile("([a-z][a-z_-]*)(?::([0-9]{1,4}))?=(.*)");

    static ActionLimit parse(String text) throws WrongInput {
        var parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new WrongInput("'--limit' takes ACTION=TIME, such as start=90s, or status:10=2m for a deeper check");
        }
        try {
            var limit = new ActionLimit(parts.group(1), parts.group(2) == null ? "0" : parts.group(2),
                    Seconds.parse("--limit", parts.group(3)).toSeconds());
            if (parts.group(2) != null && !limit.isCheck()) {
                throw new WrongInput("only status and monitor have a depth; leave it out for " + limit.action());
            }
            return limit;
        } catch (IllegalArgumentException wrong) {
            throw new WrongInput(wrong.getMessage());
        }
    }

    private boolean isCheck() {
        return action.equals("status") || action.equals("monitor");
    }

    /** The last {@code action} that fits a call decides, and one without a depth fits all checks. */
    void writeTo(Element resource, ClusterEdit edit) {
        var added = NewElement.of("action").with("name", action);
        resource.children("action").filter(one -> one.attribute("name", "").equals(action))
                .filter(one -> !isCheck() || one.attribute("depth", "*").matches("\\*|" + depth))
                .reduce((_, later) -> later).filter(last -> !isCheck() || last.attribute("depth", "*").equals(depth))
                .ifPresentOrElse(last -> edit.set(last, "timeout", Long.toString(seconds)), () -> edit.append(resource,
                        (isCheck() ? added.with("depth", depth) : added).with("timeout", Long.toString(seconds))));
    }
}
