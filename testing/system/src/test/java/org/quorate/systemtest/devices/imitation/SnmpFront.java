package org.quorate.systemtest.devices.imitation;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * An APC rack power strip: net-snmp's {@code snmpd}, which passes the outlets' objects on to here. The password is the
 * community.
 */
final class SnmpFront {
    private static final String OUTLETS = ".1.3.6.1.4.1.318.1.1.12.3";
    private static final String COMMAND = OUTLETS + ".3.1.1.4.";
    private static final String NAME = OUTLETS + ".5.1.1.2.";
    private static final String STATE = OUTLETS + ".5.1.1.4.";

    private final Device device;
    /** The type and the value of each object, in two lines. Up to nine outlets, the order of text is that of OIDs. */
    private final NavigableMap<String, Supplier<String>> objects = new TreeMap<>();

    private SnmpFront(Device device) {
        this.device = device;
        device.blades().forEach((bay, name) -> {
            Supplier<String> state = () -> "integer\n" + (device.isOn(bay) ? 1 : 2);
            objects.putAll(Map.of(COMMAND + bay, state, STATE + bay, state, NAME + bay, () -> "string\n" + name));
        });
    }

    static void start(Device device, Path folder) throws IOException {
        Path outlets = Files.writeString(folder.resolve("outlets"), "exec 3<> %s; cat <&3 & exec cat >&3\n"
                .formatted(Connections.serveBash(new SnmpFront(device)::serve)));
        DatagramRelay.start(device, 161, folder, (home, address, password) -> {
            Files.writeString(home.resolve("strip.conf"), """
                    rwcommunity %s
                    sysObjectID .1.3.6.1.4.1.318.1.3.4.5
                    pass_persist %s /bin/bash %s
                    """.formatted(password, OUTLETS, outlets));
            return List.of("env", "MIBS=", "SNMP_PERSISTENT_DIR=" + home, "/usr/sbin/snmpd", "-f", "-Lo", "-C", "-c",
                    "strip.conf", "-I", "-smux", "udp:" + address.getHostString() + ":" + address.getPort());
        });
    }

    /** The dialogue is that of {@code pass_persist} in snmpd.conf(5). */
    private void serve(Socket snmpd) throws IOException {
        BufferedReader lines = Connections.lines(snmpd);
        for (String request = lines.readLine(); request != null; request = lines.readLine()) {
            String answer = switch (request) {
                case "PING" -> "PONG";
                case "get" -> get(lines.readLine());
                case "getnext" -> get(objects.higherKey(lines.readLine()));
                case "set" -> set(lines.readLine(), lines.readLine());
                default -> "";
            };
            snmpd.getOutputStream().write((answer.isEmpty() ? "" : answer + "\n").getBytes(US_ASCII));
        }
    }

    private String get(String oid) {
        return oid == null || !objects.containsKey(oid) ? "NONE" : oid + "\n" + objects.get(oid).get();
    }

    private String set(String oid, String value) {
        if (!oid.startsWith(COMMAND) || !objects.containsKey(oid)) {
            return "not-writable";
        } else if (!value.matches("integer [12]")) {
            return "wrong-value";
        }
        device.power(Integer.parseInt(oid.substring(COMMAND.length())), value.endsWith("1"));
        return "DONE";
    }
}
