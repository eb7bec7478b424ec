package org.quorate.fenced;

import java.io.Closeable;
import java.io.IOException;
import java.util.function.Consumer;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hears from cmand which members fall silent. On a connection of its own: a cmand that was started before an update may
 * not know the question, and ends the connection then; all else works on.
 */
final class SilenceLink implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SilenceLink.class);

    private final CmanClient cman;
    private final Consumer<String> told;

    private SilenceLink(CmanClient cman, Consumer<String> told) {
        this.cman = cman;
        this.told = told;
    }

    /**
     * Begins to wait.
     *
     * @throws IOException when no cmand answers
     */
    static SilenceLink open(Paths paths, Consumer<String> told) throws IOException {
        var link = new SilenceLink(CmanClient.connect(paths, "fenced"), told);
        link.ask();
        return link;
    }

    private void ask() {
        cman.ask(new CmanRequest.AwaitQuiet(), reply -> {
            if (reply instanceof CmanReply.Quiet(var node)) {
                told.accept(node);
            }
            ask();
        }, unknown -> LOG.debug("cmand does not report silent members: {}", unknown.getMessage()));
    }

    @Override
    public void close() throws IOException {
        cman.close();
    }
}
