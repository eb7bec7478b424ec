package org.quorate.tools.admin.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.xml.Element;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.Settings;
import org.quorate.tools.admin.change.WrongInput;

/** One {@code SECTION KEY=VALUE...} of {@code quorate config set}. */
record SectionWords(String section, Map<String, String> settings) {
    private static final String DEVICE = "fencedevice:";
    private static final String NOTIFY = "notify";
    private static final List<String> SECTIONS = List.of("totem", "quorumd", "fence_daemon", NOTIFY);
    private static final String KNOWN = "give " + String.join(", ", SECTIONS) + " or " + DEVICE
            + "NAME; 'quorate config edit' changes the others";

    static List<SectionWords> parse(List<String> words) throws WrongInput {
        var all = new ArrayList<SectionWords>();
        int start = 0;
        while (start < words.size()) {
            String section = words.get(start);
            if (Settings.isOne(section)) {
                throw new WrongInput("the first word must be a section; " + KNOWN);
            } else if (!SECTIONS.contains(section) && !section.startsWith(DEVICE)) {
                throw WrongInput.unknown("section", section, SECTIONS, KNOWN);
            }
            var settings = words.stream().skip(start + 1L).takeWhile(Settings::isOne).toList();
            if (settings.isEmpty()) {
                throw new WrongInput("give KEY=VALUE after " + section);
            }
            all.add(new SectionWords(section, Settings.parse(settings)));
            start += settings.size() + 1;
        }
        return all;
    }

    /** An empty value removes a setting. */
    Draft edit(Draft draft) throws WrongInput {
        boolean adds = !section.startsWith(DEVICE) && settings.values().stream().anyMatch(value -> !value.isEmpty());
        String[] path = section.equals(NOTIFY) ? new String[] {"rm", NOTIFY} : new String[] {section};
        var changed = (adds ? draft.withSection(path) : draft).edited((edit, _) -> element(edit.root())
                .ifPresent(element -> settings.forEach((key, value) -> {
                    if (value.isEmpty()) {
                        edit.remove(element, key);
                    } else {
                        edit.set(element, key, value);
                    }
                })));
        // The validator warns of a notify without a recipient.
        return changed.edited((edit, _) -> element(edit.root())
                .filter(one -> section.equals(NOTIFY) && one.attributes().isEmpty()).ifPresent(edit::remove));
    }

    private Optional<Element> element(Element cluster) throws WrongInput {
        if (section.startsWith(DEVICE)) {
            return Optional.of(device(cluster));
        }
        return section.equals(NOTIFY) ? onlyNotify(cluster) : cluster.child(section);
    }

    private static Optional<Element> onlyNotify(Element cluster) throws WrongInput {
        var all = cluster.children("rm").flatMap(rm -> rm.children(NOTIFY)).toList();
        if (all.size() > 1) {
            throw new WrongInput("cluster.conf has several notify elements; change them with 'quorate config edit'");
        }
        return all.stream().findFirst();
    }

    private Element device(Element cluster) throws WrongInput {
        String name = section.substring(DEVICE.length());
        var devices = cluster.children("fencedevices").flatMap(all -> all.children("fencedevice")).toList();
        var names = devices.stream().map(one -> one.attribute("name", "")).toList();
        if (!names.contains(name)) {
            throw WrongInput.unknown("fence device", name, names, "'quorate config show' lists them");
        }
        return devices.get(names.indexOf(name));
    }
}
