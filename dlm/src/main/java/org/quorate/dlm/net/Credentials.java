package org.quorate.dlm.net;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import jdk.net.ExtendedSocketOptions;

/**
 * The process at the other end of a Unix socket, according to the kernel.
 *
 * @param pid        0 if the transport cannot tell
 * @param privileged whether it runs as root or as this daemon's user
 * @param rootGroup  whether its primary group is root
 */
public record Credentials(int pid, boolean privileged, boolean rootGroup) {
    static Credentials of(Channel channel) throws IOException {
        if (channel instanceof EpollDomainSocketChannel socket) {
            var peer = socket.peerCredentials();
            return new Credentials(peer.pid(),
                    peer.uid() == 0 || Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(peer.uid()),
                    peer.gids()[0] == 0);
        }
        var peer = channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.SO_PEERCRED));
        var user = peer.user().getName();
        return new Credentials(0, user.equals("root") || user.equals(System.getProperty("user.name")),
                peer.group().getName().equals("root"));
    }
}
