package org.quorate.tools.pacemaker.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The text of a cluster.conf, indented and wrapped for a reader. */
public final class Printout {
    private static final int WIDTH = 120;
    private static final String STEP = "  ";
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private final StringBuilder text = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>");
    private final Map<Integer, Origin> origins = new HashMap<>();
    private int line = 1;
    private int lineStart;

    /** Prints a document. */
    public Printout(Tag root) {
        print(root, "");
        newLine("");
    }

    /** The file. */
    public byte[] bytes() {
        return text.toString().getBytes(UTF_8);
    }

    /** The resource whose element starts in this line. */
    public Optional<Origin> origin(int number) {
        return Optional.ofNullable(origins.get(number));
    }

    private void print(Tag tag, String indent) {
        tag.comments.forEach(comment -> comment(comment, indent));
        newLine(indent);
        tag.origin.ifPresent(origin -> origins.put(line, origin));
        text.append('<').append(tag.name);
        tag.attributes.forEach((name, value) -> word(name + "=\"" + escaped(value) + '"', indent + STEP + STEP));
        if (tag.children.isEmpty()) {
            text.append("/>");
            return;
        }
        text.append('>');
        Tag previous = null;
        for (Tag child : tag.children) {
            if (previous != null && standsApart(tag, previous, child)) {
                newLine("");
            }
            print(child, indent + STEP);
            previous = child;
        }
        newLine(indent);
        text.append("</").append(tag.name).append('>');
    }

    /** Sections and services get an empty line between them. */
    private static boolean standsApart(Tag parent, Tag previous, Tag next) {
        return (parent.name.equals("cluster") || parent.name.equals("rm"))
                && !(previous.children.isEmpty() && next.children.isEmpty() && next.comments.isEmpty());
    }

    private void comment(String comment, String indent) {
        newLine(indent);
        text.append("<!--");
        for (String word : BLANKS.split(comment.strip(), -1)) {
            // XML has no way to write two hyphens in a comment. The second pass is for three in a row.
            word(Note.printable(word).replace("--", "- -").replace("--", "- -"), indent + "     ");
        }
        text.append(" -->");
    }

    private void word(String word, String indent) {
        int column = text.length() - lineStart;
        if (column + 1 + word.length() > WIDTH - " -->".length() && column > indent.length()) {
            newLine(indent);
        } else {
            text.append(' ');
        }
        text.append(word);
    }

    private void newLine(String indent) {
        text.append('\n');
        line++;
        lineStart = text.length();
        text.append(indent);
    }

    private static String escaped(String value) {
        var escaped = new StringBuilder(value.length());
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '"' -> escaped.append("&quot;");
                default -> escaped.append(Character.isISOControl(c) ? "&#" + (int) c + ";" : String.valueOf(c));
            }
        }
        return escaped.toString();
    }
}
