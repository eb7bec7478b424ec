package org.quorate.tools.ccs.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.Element;
import org.quorate.tools.ccs.query.ConfQuery;

/**
 * One attribute of a cluster.conf, which may be absent so far.
 *
 * @param element that has it, or is to have it
 * @param name    of the attribute
 */
record AttributePath(Element element, String name) {
    private static final Pattern ATTRIBUTE = Pattern.compile("(.*)/(?:@|attribute::)([^/@\\[\\]\"'*|() ]+)");
    private static final Pattern STEP = Pattern.compile("(?:[^/\\[\"']|\\[(?:[^\\]\"']|\"[^\"]*\"|'[^']*')*])+");
    private static final Pattern FIRST_NAME = Pattern.compile("[\\w.-]+");
    private static final int MOST_SHOWN = 5;

    /**
     * Finds it by an XPath.
     *
     * @throws Refusal when it names nothing or several things, with what it could have named
     */
    static AttributePath find(Element root, String path) throws Refusal {
        var search = new Search(root, new ConfQuery(root), path);
        Matcher parts = ATTRIBUTE.matcher(path);
        if (!parts.matches() || !NewElement.isName(parts.group(2))) {
            throw search.noAttribute();
        }
        String name = parts.group(2);
        var found = search.elements(owners(parts.group(1), name));
        if (found.isEmpty()) {
            throw search.nothing(parts.group(1), "/@" + name);
        }
        if (found.size() > 1) {
            throw Refusal.of(path + " matches " + found.size() + " elements; use one of "
                    + search.shown(found, "/@" + name));
        }
        return new AttributePath(found.getFirst(), name);
    }

    /** What stands before the last slash; another slash there means any depth, nothing the file itself. */
    private static String owners(String before, String name) {
        return before.isEmpty() ? "/" : before.endsWith("/") ? before + "descendant-or-self::*[@" + name + "]" : before;
    }

    /** One path, looked up in one file. */
    private record Search(Element root, ConfQuery query, String path) {
        List<Element> elements(String expression) throws Refusal {
            try {
                return query.elements(expression);
            } catch (IllegalArgumentException wrong) {
                throw Refusal.of(path + " is not an attribute path; for example, use "
                        + "'/cluster/clusternodes/clusternode[@name=\"node1\"]/@votes'");
            }
        }

        Refusal noAttribute() throws Refusal {
            List<String> there = new ArrayList<>();
            for (Element element : elements(path.replaceFirst("/@\\*$", ""))) {
                element.attributes().forEach(one -> there.add(quoted(ElementPath.of(root, element) + "/@"
                        + one.name())));
            }
            if (!there.isEmpty()) {
                return Refusal.of(path + " does not select a single attribute; use one of " + cut(there));
            }
            return nothing(path, "");
        }

        /** Shows what stands where the path leaves the file. */
        Refusal nothing(String owner, String rest) throws Refusal {
            List<MatchResult> steps = STEP.matcher(owner).results().toList();
            if (steps.isEmpty()) {
                return refusal(shown(List.of(root), owner.isEmpty() ? rest : ""));
            }
            var anywhere = elements("//" + owner.substring(steps.getFirst().start()));
            if (!anywhere.isEmpty()) {
                return refusal(shown(anywhere, rest));
            }
            for (int last = steps.size() - 1; last >= 0; last--) {
                String before = owner.substring(0, steps.get(last).start());
                Matcher name = FIRST_NAME.matcher(steps.get(last).group());
                if (name.find()) {
                    var instead = instead(before, name.group(), last == steps.size() - 1 ? rest : "");
                    if (instead.isPresent()) {
                        return refusal(instead.get());
                    }
                }
            }
            return refusal(shown(List.of(root), ""));
        }

        /** What could have been meant by a step: a sibling of that name, an attribute, else whatever is there. */
        private Optional<String> instead(String before, String name, String rest) throws Refusal {
            var alike = elements(before + name);
            if (!alike.isEmpty()) {
                return Optional.of(shown(alike, rest));
            }
            String above = before.replaceFirst("/+$", "");
            var parents = above.isEmpty() ? List.<Element>of() : elements(above);
            var having = parents.stream().filter(parent -> parent.attribute(name).isPresent()).toList();
            if (!having.isEmpty()) {
                return Optional.of(shown(having, "/@" + name));
            }
            var children = parents.stream().flatMap(parent -> parent.children().stream()).toList();
            return parents.isEmpty() ? Optional.empty()
                    : Optional.of(shown(children.isEmpty() ? parents : children, ""));
        }

        private Refusal refusal(String instead) {
            return Refusal.of(path + " matches nothing; candidates: " + instead);
        }

        String shown(List<Element> elements, String rest) {
            return cut(elements.stream().map(element -> quoted(ElementPath.of(root, element) + rest)).toList());
        }

        private static String cut(List<String> all) {
            return all.stream().limit(MOST_SHOWN).collect(Collectors.joining(", "))
                    + (all.size() > MOST_SHOWN ? " and " + (all.size() - MOST_SHOWN) + " more" : "");
        }

        /** As it can be typed in a shell. */
        private static String quoted(String path) {
            return Optional.of(path).filter(text -> text.contains("[")).map(text -> "'" + text + "'").orElse(path);
        }
    }
}
