package org.quorate.systemtest.devices.imitation;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.demo.site.Chassis;

/** One fence device without its protocol: its logins, and its outlets as its callers see them. */
final class Device implements Chassis {
    static final String USER = "admin";
    static final String PASSWORD = "Sesame42";
    static final String OTHER_PASSWORD = "Changed7";
    /** A session whose caller has died ends after this time. Real devices wait for minutes. */
    static final Duration IDLE_LIMIT = Duration.ofSeconds(30);

    private final String address;
    private final Chassis chassis;
    private final Map<Integer, Outlet> outlets = new TreeMap<>();
    /** The callers that are logged in, and the moment of {@link System#nanoTime} at which each session expires. */
    private final Map<Object, Long> sessions = new HashMap<>();
    private volatile Behaviour behaviour = Behaviour.PROMPT;

    Device(String address, Chassis chassis, Consumer<PowerEvent> log) {
        this.address = address;
        this.chassis = chassis;
        chassis.blades().keySet().forEach(bay -> outlets.put(bay, new Outlet(chassis, bay, log)));
    }

    String address() {
        return address;
    }

    synchronized void behave(Behaviour next) {
        behaviour = next;
        if (sessions.size() > next.logins()) {
            sessions.clear();
        }
    }

    /** The password that is valid now. */
    String password() {
        return behaviour.refusing() ? OTHER_PASSWORD : PASSWORD;
    }

    /** Opens the caller's session, or prolongs it, for this time; false if all logins are taken. */
    synchronized boolean admit(Object caller, Duration time) {
        if (!isLoggedIn(caller) && sessions.size() >= behaviour.logins()) {
            return false;
        }
        sessions.put(caller, System.nanoTime() + time.toNanos());
        return true;
    }

    synchronized boolean isLoggedIn(Object caller) {
        sessions.values().removeIf(expiry -> expiry < System.nanoTime());
        return sessions.containsKey(caller);
    }

    synchronized void logOut(Object caller) {
        sessions.remove(caller);
    }

    /** Takes as long as a login does. */
    void delayLogin() {
        pause(behaviour.login());
    }

    @Override
    public SortedMap<Integer, String> blades() {
        return chassis.blades();
    }

    @Override
    public boolean isOn(int bay) {
        return outlets.get(bay).reportsOn();
    }

    @Override
    public void power(int bay, boolean on) {
        if (on) {
            outlets.get(bay).orderOn();
        } else {
            outlets.get(bay).orderOff(behaviour);
        }
    }

    static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
