package org.quorate.systemtest.devices.imitation;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.SiteChassis;

/**
 * The program that runs the devices of a site: {@code DeviceServer TYPE BLADES FOLDER [NAME...]}. The
 * blades are called am1, am2 and so on, unless each has a name here.
 *
 * <p>It reads lines of a bay and the new {@link Behaviour} of that bay's device. It prints {@code ready} after its
 * start and after each such line, and appends each {@link PowerEvent} to the file {@code events} of the folder.
 */
public final class DeviceServer {
    static final String READY = "ready";
    static final String EVENTS = "events";

    private DeviceServer() {}

    /** Runs until the site ends. */
    public static void main(String[] words) throws IOException {
        var type = DeviceType.valueOf(words[0]);
        Path folder = Path.of(words[2]);
        var log = new PrintStream(Files.newOutputStream(folder.resolve(EVENTS)), true, StandardCharsets.US_ASCII);
        var bladesByAddress = new TreeMap<String, SortedMap<Integer, String>>();
        for (int bay = 1; bay <= Integer.parseInt(words[1]); bay++) {
            bladesByAddress.computeIfAbsent(type.address(bay), _ -> new TreeMap<>())
                    .put(bay, words.length > 3 ? words[2 + bay] : "am" + bay);
        }
        var devices = new TreeMap<String, Device>();
        for (var blades : bladesByAddress.entrySet()) {
            String address = blades.getKey();
            Output.of(Duration.ofSeconds(30), List.of("ip", "address", "add", address + "/24", "dev", "eth0")).text();
            var device = new Device(address, new SiteChassis(blades.getValue()), event -> log.println(event.line()));
            type.start(device, Files.createDirectory(folder.resolve(address)));
            devices.put(address, device);
        }
        IO.println(READY);
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            String[] parts = line.split(" ", 2);
            devices.get(type.address(Integer.parseInt(parts[0]))).behave(Behaviour.parse(parts[1]));
            IO.println(READY);
        }
    }
}
