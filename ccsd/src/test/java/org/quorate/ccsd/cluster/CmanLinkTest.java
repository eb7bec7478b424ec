package org.quorate.ccsd.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ccsd.core.CcsdEvent;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.system.Paths;
import org.quorate.wire.Hello;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.FrameServer.Handler;
import org.quorate.wire.server.LocalAcceptor;

class CmanLinkTest {
    @TempDir
    private Path folder;

    @Test
    void discardsTheEpochIfCmandDiesBeforeTheGroupIsJoined() throws Exception {
        var paths = new Paths(folder);
        Handler<CmanRequest, CmanReply, CmanEvent> dying = (session, id, request) -> {
            if (request instanceof CmanRequest.Subscribe) {
                session.tell(new CmanEvent.EpochInstalled(Epoch.NONE));
                session.reply(id, new CmanReply.Done());
            } else if (!(request instanceof CmanRequest.Send)) {
                session.close();
            }
        };
        var heard = new LinkedBlockingQueue<CcsdEvent>();
        try (var server = FrameServer.open(LocalAcceptor.at(paths.socket("cmand")), CmanProtocol.LOCAL,
                Hello.of("cmand"), dying); var link = new CmanLink(paths, () -> 1, heard::add, Runnable::run).start()) {
            assertThat(server).isNotNull();
            assertThat(link).isNotNull();
            assertThat(heard.poll(30, TimeUnit.SECONDS)).isInstanceOf(CcsdEvent.EpochInstalled.class);
            assertThat(heard.poll(30, TimeUnit.SECONDS)).isInstanceOf(CcsdEvent.CmanLost.class);
        }
    }
}
