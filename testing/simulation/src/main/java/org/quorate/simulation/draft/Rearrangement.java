package org.quorate.simulation.draft;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.time.Chance;

/** Services that get other names, and things that go from one service to another: never to two at once. */
public final class Rearrangement {
    private static final int THINGS = 7;
    private static final int MOST_SERVICES = 5;

    private final Chance chance;
    private final String before;
    private final String after;
    private final SortedMap<String, List<String>> services = new TreeMap<>();
    private final List<String> spare = new ArrayList<>();
    private int names;
    private int version = 1;

    /**
     * Draws some services.
     *
     * @param conf a cluster.conf, whose services these take the place of
     */
    public Rearrangement(Chance chance, String conf) {
        this.chance = chance;
        int first = conf.indexOf("<service ");
        before = conf.substring(0, first);
        after = conf.substring(conf.lastIndexOf("</service>") + "</service>".length());
        for (int i = 1; i <= THINGS; i++) {
            spare.add(switch (i % 3) {
                case 0 -> "<fs name=\"disk%d\" device=\"/dev/disk%1$d\"/>".formatted(i);
                case 1 -> "<ip address=\"10.2.0.%d\"/>".formatted(i);
                default -> "<script name=\"script%d\" file=\"/etc/init.d/script%1$d\"/>".formatted(i);
            });
        }
        for (int i = 0; i < 3; i++) {
            add();
        }
    }

    /** cluster.conf as it is now. */
    public byte[] document() {
        var text = new StringBuilder(before.replaceFirst("config_version=\"\\d+\"",
                "config_version=\"" + version + "\""));
        services.forEach((name, things) -> text.append("<service name=\"").append(name).append("\">")
                .append(String.join("", things)).append("</service>\n"));
        return text.append(after).toString().getBytes(StandardCharsets.UTF_8);
    }

    /** All names that a service has had. */
    public List<String> names() {
        var all = new ArrayList<String>();
        for (int i = 1; i <= names; i++) {
            all.add("service:s" + i);
        }
        return all;
    }

    /** Somebody rearranges it: the next version. */
    public void edit() {
        version++;
        switch (chance.between(1, 7)) {
            case 1 -> add();
            case 2 -> spare.addAll(services.remove(any()));
            case 3, 4 -> services.put("s" + ++names, services.remove(any()));
            case 5 -> {
                var one = services.remove(any());
                var other = services.isEmpty() ? one : services.remove(any());
                services.put("s" + ++names, other);
                if (one != other) {
                    services.put("s" + ++names, one);
                }
            }
            default -> move();
        }
        if (services.isEmpty()) {
            add();
        }
    }

    private String any() {
        return chance.oneOf(List.copyOf(services.keySet()));
    }

    private void add() {
        if (services.size() < MOST_SERVICES && !spare.isEmpty()) {
            var things = new ArrayList<String>();
            things.add(take(spare));
            if (!spare.isEmpty() && chance.permille(600)) {
                things.add(take(spare));
            }
            services.put("s" + ++names, things);
        }
    }

    private void move() {
        var from = services.get(any());
        var to = chance.permille(200) ? spare : services.get(any());
        if (from.size() > 1) {
            to.add(take(from));
        } else if (!spare.isEmpty()) {
            to.add(take(spare));
        }
    }

    private String take(List<String> things) {
        return things.remove(chance.between(0, things.size() - 1));
    }
}
