package org.quorate.conga.luci;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.quorate.conga.host.SystemAccounts;

/** System accounts that a test can change. All have the same password. */
record ListedAccounts(Map<String, List<String>> groups, Set<String> locked, Set<String> expiredPasswords,
        Set<String> refusedAddresses, AtomicInteger checks) implements SystemAccounts {
    ListedAccounts() {
        this(new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet(),
                ConcurrentHashMap.newKeySet(), new AtomicInteger());
    }

    @Override
    public Verdict logIn(String user, String address, String password) {
        if (!password.equals(ApiUser.PASSWORD) || !admits(user, address)) {
            return Verdict.REFUSED;
        }
        return expiredPasswords.contains(user) ? Verdict.PASSWORD_EXPIRED : Verdict.ACCEPTED;
    }

    @Override
    public boolean admits(String user, String address) {
        checks.incrementAndGet();
        return !locked.contains(user) && !refusedAddresses.contains(address);
    }

    @Override
    public List<String> groupsOf(String user) {
        return groups.getOrDefault(user, List.of());
    }

    @Override
    public boolean hasGroup(String name) {
        return groups.values().stream().anyMatch(own -> own.contains(name));
    }
}
