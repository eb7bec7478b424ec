package org.quorate.systemtest.devices.imitation;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A board with IPMI: OpenIPMI's {@code ipmi_sim}, whose chassis is a script that calls back here. */
final class IpmiFront {
    private IpmiFront() {}

    static void start(Device device, Path folder) throws IOException {
        Path chassis = Files.writeString(folder.resolve("chassis"), "exec 3<> %s; echo \"$*\" >&3; exec cat <&3\n"
                .formatted(Connections.serveBash(script -> answer(device, script))));
        DatagramRelay.start(device, 623, folder, (home, address, password) -> {
            Files.writeString(home.resolve("lan.conf"), """
                    name "board"
                    set_working_mc 0x20
                    startlan 1
                    addr %s %d
                    priv_limit admin
                    allowed_auths_admin md5
                    guid 00000000000000000000000000000001
                    endlan
                    chassis_control "bash %s"
                    user 2 true "%s" "%s" admin 10 md5
                    """.formatted(address.getHostString(), address.getPort(), chassis, Device.USER, password));
            Files.writeString(home.resolve("commands"), """
                    mc_setbmc 0x20
                    mc_add 0x20 0 no-device-sdrs 1 1 0 0x80 0 0
                    mc_enable 0x20
                    """);
            return List.of("ipmi_sim", "-n", "-p", "-s", ".", "-c", "lan.conf", "-f", "commands");
        });
    }

    /** The requests are those of {@code chassis_control} in ipmi_lan(5). */
    private static void answer(Device device, Socket script) throws IOException {
        int bay = device.blades().firstKey();
        String request = Connections.lines(script).readLine();
        switch (request) {
            case "get power" ->
                script.getOutputStream().write(("power:" + (device.isOn(bay) ? 1 : 0) + "\n").getBytes(US_ASCII));
            case "set power 0" -> device.power(bay, false);
            case "set power 1" -> device.power(bay, true);
            default -> throw new IOException("ipmi_sim asks for " + request);
        }
    }
}
