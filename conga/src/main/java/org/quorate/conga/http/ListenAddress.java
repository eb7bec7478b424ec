package org.quorate.conga.http;

import java.net.InetSocketAddress;
import org.quorate.cli.CommandLine;
import org.quorate.daemon.DaemonOptions;
import org.quorate.daemon.StartFailure;

/** The options {@code -b address} and {@code -p port} of ricci and luci. */
public final class ListenAddress {
    private ListenAddress() {}

    public static InetSocketAddress of(String daemon, CommandLine line, int usualPort) throws StartFailure {
        String port = line.value('p').orElse(String.valueOf(usualPort));
        if (!port.matches("[1-9][0-9]{0,4}") || Integer.parseInt(port) > 65_535) {
            throw DaemonOptions.usage(daemon, "the port must be a number from 1 to 65535");
        }
        var address = new InetSocketAddress(line.value('b').orElse("0.0.0.0"), Integer.parseInt(port));
        if (address.isUnresolved()) {
            throw DaemonOptions.usage(daemon, "unknown address " + address.getHostString());
        }
        return address;
    }
}
