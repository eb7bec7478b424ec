package org.quorate.conga.config;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.Patch;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.XmlFault;
import org.quorate.config.xml.XmlText;
import org.quorate.conga.http.ApiException;

/** The text of a cluster.conf, which need not be well-formed. */
public record ConfigText(String text) {
    public static ConfigText of(byte[] bytes) {
        try {
            return new ConfigText(XmlText.decode(bytes).text());
        } catch (XmlFault undecodable) {
            throw ApiException.invalid("cluster.conf is not in the encoding that it declares; convert it to UTF-8");
        }
    }

    /** A configuration without nodes, with the sections that {@code ccs --createcluster} writes. */
    public static ConfigText empty(String name) {
        return new ConfigText("""
                <?xml version="1.0"?>
                <cluster config_version="1" name="">
                  <fence_daemon/>
                  <clusternodes/>
                  <cman/>
                  <fencedevices/>
                  <rm>
                    <failoverdomains/>
                    <resources/>
                  </rm>
                </cluster>
                """).edit(edit -> edit.set(edit.root(), "name", name));
    }

    /** The file's bytes, in the encoding that it declares. */
    public byte[] bytes() {
        var charset = XmlText.declaredIn(text);
        if (!charset.canEncode() || !charset.newEncoder().canEncode(text)) {
            throw ApiException.invalid("the text has characters that " + charset + " lacks; declare UTF-8");
        }
        return text.getBytes(charset);
    }

    public ClusterFile parse() {
        return ClusterFile.parse(bytes());
    }

    public Element root() {
        return parse().root().orElseThrow(this::malformed);
    }

    /** Refuses a malformed text, in which secrets cannot be found reliably. */
    public ConfigText wellFormed() {
        root();
        return this;
    }

    private ApiException malformed() {
        return ApiException.invalid("cluster.conf:" + parse().problems().getFirst().at().line()
                + ": not well-formed XML; ccs_config_validate gives the details");
    }

    /** config_version, or 0 if there is no usable one. */
    public int version() {
        try {
            return Integer.parseInt(parse().root().map(root -> root.attribute("config_version", "")).orElse(""));
        } catch (NumberFormatException unusable) {
            return 0;
        }
    }

    public ConfigText withVersion(int version) {
        return edit(edit -> edit.set(edit.root(), "config_version", String.valueOf(version)));
    }

    public List<Element> nodes() {
        return root().children("clusternodes").flatMap(all -> all.children("clusternode")).toList();
    }

    public List<String> nodeNames() {
        return nodes().stream().map(node -> node.attribute("name", "")).toList();
    }

    /** Makes changes; the rest of the text stays as it is. */
    public ConfigText edit(Consumer<ClusterEdit> changes) {
        var edit = ClusterEdit.of(bytes()).orElseThrow(this::malformed);
        try {
            changes.accept(edit);
            return of(edit.bytes());
        } catch (IllegalArgumentException refused) {
            throw ApiException.invalid(refused.getMessage());
        }
    }

    /** The hunks of a unified diff from an older text to this one. */
    public List<String> differenceFrom(ConfigText older) {
        var before = older.text.lines().toList();
        var patch = compare(before, text.lines().toList());
        return UnifiedDiffUtils.generateUnifiedDiff("", "", before, patch, 2).stream().skip(2).toList();
    }

    /** The usual algorithm pairs old and new lines better, but its memory can grow with the square of the size. */
    public static Patch<String> compare(List<String> before, List<String> after) {
        return before.size() + after.size() < 2000 ? DiffUtils.diff(before, after)
                : DiffUtils.diff(before, after, new MyersDiffWithLinearSpace<>());
    }
}
