package org.quorate.postgres;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.config.postgres.InstanceOrder;
import org.quorate.postgres.core.archive.ArchiveRecord;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.PrimaryRecord;

/** Reads the output of {@code crm_attribute --snapshot}. */
final class ViewText {
    /** The characters that an attribute's name and value may have together. */
    static final int LONGEST = 1024;

    private ViewText() {}

    static ClusterView parse(String resource, List<String> lines) throws IOException {
        String self = "";
        boolean quorate = false;
        var stored = new HashMap<String, String>();
        var nodes = new ArrayList<String>();
        var online = new ArrayList<String>();
        var values = new ArrayList<ClusterView.Value>();
        for (String line : lines) {
            var words = line.split(" ", 4);
            switch (words[0]) {
                case "self" -> self = words[1];
                case "quorate" -> quorate = words[1].equals("1");
                case "member" -> online.add(words[1]);
                case "node" -> nodes.add(words[1]);
                case "cluster" -> stored.put(words[1], line.split(" ", 3)[2]);
                case "status", "stored" -> Stream.of(Attribute.values())
                        .filter(one -> one.nameFor(resource).equals(words[2]))
                        .forEach(attribute -> values.add(new ClusterView.Value(words[1], attribute, words[3])));
                default -> throw new IOException("rgmanager has answered with an unknown line: " + line);
            }
        }
        String text = stored.getOrDefault(InstanceOrder.recordAttribute(resource), "");
        return new ClusterView(self, quorate, nodes, online, PrimaryRecord.parse(text).orElseThrow(() ->
                new IOException("the attribute postgres-" + resource + "-record is damaged: " + text)), values,
                ArchiveRecord.parse(stored.getOrDefault("postgres-" + resource + "-archive", "").strip()));
    }
}
