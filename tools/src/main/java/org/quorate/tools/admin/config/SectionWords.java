package org.quorate.tools.admin.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.config.xml.Element;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.Settings;
import org.quorate.tools.admin.change.WrongInput;

/** One {@code SECTION KEY=VALUE...} of {@code quorate config set}. */
record SectionWords(String section, Map<String, String> settings) {
    private static final String DEVICE = "fencedevice:";
    private static final List<String> SECTIONS = List.of("totem", "quorumd", "fence_daemon");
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
        return (adds ? draft.withSection(section) : draft).edited((edit, _) -> {
            var elements = section.startsWith(DEVICE) ? List.of(device(edit.root()))
                    : edit.root().child(section).stream().toList();
            elements.forEach(element -> settings.forEach((key, value) -> {
                if (value.isEmpty()) {
                    edit.remove(element, key);
                } else {
                    edit.set(element, key, value);
                }
            }));
        });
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
