package org.quorate.config.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.config.xml.Element;

/**
 * A service's {@code needs} or a node's {@code capacity}, such as {@code memory=8G cpu=2}.
 *
 * @param byName the amounts that could be read
 * @param wrong  the words that could not
 */
public record Amounts(SortedMap<String, Long> byName, List<String> wrong) {
    private static final Pattern AMOUNT = Pattern.compile("([^=]+)=([0-9]{1,15})([KMGTkmgt]?)");
    private static final String UNITS = "KMGT";
    private static final int BITS_PER_UNIT = 10;
    /** The sum of 8,000 such amounts still fits a long. */
    private static final long LARGEST = 1L << 50;

    public Amounts {
        byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
        wrong = List.copyOf(wrong);
    }

    /** Reads an attribute's value. */
    public static Amounts parse(String text) {
        var amounts = new TreeMap<String, Long>();
        var wrong = new ArrayList<String>();
        for (String word : ServiceSettings.words(text)) {
            var match = AMOUNT.matcher(word);
            int bits = match.matches() ? bits(match.group(3)) : 0;
            if (!match.matches() || Long.parseLong(match.group(2)) > LARGEST >> bits
                    || amounts.putIfAbsent(match.group(1), Long.parseLong(match.group(2)) << bits) != null) {
                wrong.add(word);
            }
        }
        return new Amounts(amounts, wrong);
    }

    private static int bits(String unit) {
        return unit.isEmpty() ? 0 : (UNITS.indexOf(unit.toUpperCase(Locale.ROOT)) + 1) * BITS_PER_UNIT;
    }

    /** The capacity of each node, by its name. */
    public static SortedMap<String, Amounts> capacities(Element cluster) {
        var capacities = new TreeMap<String, Amounts>();
        cluster.children("clusternodes").flatMap(nodes -> nodes.children("clusternode"))
                .forEach(node -> capacities.put(node.attribute("name", ""), parse(node.attribute("capacity", ""))));
        return capacities;
    }

    /** The amount of this name; 0 if none is given. */
    public long of(String name) {
        return byName.getOrDefault(name, 0L);
    }

    /** An amount with the largest unit that divides it. */
    public static String text(long amount) {
        int units = amount == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(amount) / BITS_PER_UNIT, UNITS.length());
        return (amount >> units * BITS_PER_UNIT) + (units == 0 ? "" : UNITS.substring(units - 1, units));
    }
}
