package org.quorate.systemtest.devices.imitation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.kit.Needs;

/** A test's handle on the devices of its site. They begin as {@link Behaviour#PROMPT}, and end with the site. */
public final class Devices {
    /** The password that the nodes know. */
    public static final String PASSWORD = Device.PASSWORD;

    private final Site site;
    private final Process server;
    private final Path folder;

    private Devices(Site site, Process server, Path folder) {
        this.site = site;
        this.server = server;
        this.folder = folder;
    }

    /** Skips the test unless this machine has the real agent of a type, and all that the imitation needs. */
    public static void require(DeviceType type) {
        Needs.root();
        Needs.packagedFenceAgent();
        Needs.programs("/usr/sbin/" + type.agent(), "bash");
        Needs.programs(type.programs());
    }

    /** Starts devices for all blades. They keep their files in a new folder {@code devices} of this one. */
    public static Devices start(Site site, DeviceType type, Path parent) throws IOException {
        Path folder = Files.createDirectory(parent.resolve("devices")).toAbsolutePath();
        var devices = new Devices(site, site.module().start(Site.java(DeviceServer.class, type.name(),
                Integer.toString(site.blades().size()), folder.toString()).toArray(String[]::new)), folder);
        devices.awaitReady();
        return devices;
    }

    /** Changes the behaviour of all devices. */
    public void behave(Behaviour behaviour) {
        site.blades().forEach(blade -> behave(blade, behaviour));
    }

    /** Changes the behaviour of the device that switches a blade. Orders that it has accepted keep their times. */
    public void behave(Blade blade, Behaviour behaviour) {
        try {
            server.outputWriter().append(blade.number() + " " + behaviour.line() + "\n").flush();
            awaitReady();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The log after a moment of {@link System#nanoTime}, in order. */
    public List<PowerEvent> eventsSince(long nanos) {
        try {
            String log = Files.readString(folder.resolve(DeviceServer.EVENTS));
            return log.substring(0, log.lastIndexOf('\n') + 1).lines().map(PowerEvent::parse)
                    .filter(event -> event.nanos() > nanos).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitReady() throws IOException {
        if (!DeviceServer.READY.equals(server.inputReader().readLine())) {
            throw new IOException("the devices have ended; see their standard error");
        }
    }
}
