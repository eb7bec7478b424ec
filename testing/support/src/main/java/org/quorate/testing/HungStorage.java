package org.quorate.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Storage that hangs until it is closed. A process that touches it cannot be killed meanwhile. */
public final class HungStorage implements AutoCloseable {
    private final Process server;
    private final Path mount;

    /** Mounts it on a new directory in the folder, in a mount namespace of its own. */
    public HungStorage(Path folder) throws IOException {
        assumeTrue(Files.isWritable(Path.of("/dev/fuse")) && "root".equals(System.getProperty("user.name")),
                "needs root and FUSE");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "needs python3");
        mount = Files.createTempDirectory(folder, "hung");
        server = new ProcessBuilder("unshare", "--mount", "python3",
                SourceTree.at("testing/support/src/main/python/hung_storage.py").toString(),
                mount.toString()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        expect("mounted");
    }

    /** A shell command that hangs on it. */
    public String touch() {
        return "stat -f /proc/" + server.pid() + "/root" + mount;
    }

    /** Waits until one more process hangs. */
    public void awaitRequest() throws IOException {
        expect("request");
    }

    private void expect(String line) throws IOException {
        if (!line.equals(server.inputReader().readLine())) {
            throw new IOException("the FUSE server ended");
        }
    }

    /** Lets all waiting processes go on, with an error. */
    public void release() throws IOException {
        server.getOutputStream().close();
    }

    @Override
    public void close() throws IOException {
        release();
        server.onExit().join();
    }
}
