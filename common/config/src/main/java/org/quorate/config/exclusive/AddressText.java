package org.quorate.config.exclusive;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of an IP address, of which one address of IPv6 has many. */
final class AddressText {
    private static final int GROUPS = 8;

    private AddressText() {}

    /** Without its prefix length; of IPv6 all groups without leading zeros. */
    static String plain(String written) {
        int prefix = written.indexOf('/');
        String address = (prefix < 0 ? written : written.substring(0, prefix)).toLowerCase(Locale.ROOT);
        if (!address.contains(":")) {
            return address;
        }
        int gap = address.indexOf("::");
        var front = groups(gap < 0 ? address : address.substring(0, gap));
        var back = groups(gap < 0 ? "" : address.substring(gap + 2));
        int missing = Math.max(0, GROUPS - front.size() - back.size());
        return Stream.of(front, Collections.nCopies(missing, "0"), back).flatMap(List::stream)
                .collect(Collectors.joining(":"));
    }

    private static List<String> groups(String text) {
        return text.isEmpty() ? List.of()
                : Arrays.stream(text.split(":")).map(group -> group.replaceFirst("^0+(?=.)", "")).toList();
    }
}
