package org.quorate.dlm.sysfs;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.quorate.system.CLibrary.call;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.dlm.range.RangeRequest;
import org.quorate.system.Descriptors;
import org.quorate.system.SystemCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The descriptors through which the kernel speaks to the controller: uevents, the requests for POSIX locks, and the
 * monitor. The kernel stops all lockspaces when the monitor is closed, as it is when dlmd dies.
 */
final class KernelDevices implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KernelDevices.class);
    private static final int O_RDONLY = 0;
    private static final int O_RDWR = 2;
    private static final int O_NONBLOCK = 04000;
    private static final int NETLINK_KOBJECT_UEVENT = 15;
    private static final int FROM_THE_KERNEL = 1;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUFFORCE = 33;
    /** A rescan of a SAN sends thousands of uevents at once, and a lost one would leave its mount hanging. */
    private static final int SOCKET_BYTES = 64 << 20;
    private static final int UEVENT_BYTES = 8192;

    private final List<Integer> opened = new ArrayList<>();
    private final int wakeUp;
    private final int uevents;
    private final int posixLocks;

    /** Opens them all, or none. */
    KernelDevices(Path root) throws IOException {
        try (var arena = Arena.ofConfined()) {
            wakeUp = keep(Descriptors.ofEvent(), "an event descriptor");
            uevents = keep(Descriptors.ofNetlink(NETLINK_KOBJECT_UEVENT, FROM_THE_KERNEL), "a socket for uevents");
            call("setsockopt", uevents, SOL_SOCKET, SO_RCVBUFFORCE,
                    arena.allocateFrom(JAVA_INT, SOCKET_BYTES).address(), Integer.BYTES);
            posixLocks = open(root.resolve("dev/dlm_plock"), O_RDWR | O_NONBLOCK);
            open(root.resolve("dev/dlm-monitor"), O_RDONLY);
        } catch (IOException failed) {
            opened.forEach(Descriptors::close);
            throw failed;
        }
    }

    private int open(Path device, int flags) throws IOException {
        try {
            return keep(SystemCalls.open(device, flags), device.toString());
        } catch (SystemCalls.Failure failed) {
            throw new IOException("cannot open " + device + ": " + failed.getMessage(), failed);
        }
    }

    private int keep(int descriptor, String what) throws IOException {
        if (descriptor < 0) {
            throw new IOException("cannot open " + what);
        }
        opened.add(descriptor);
        return descriptor;
    }

    /** Passes on what the kernel says, until {@link #endListening}. */
    void listen(Consumer<KernelEvent> events) {
        try (var arena = Arena.ofConfined()) {
            var buffer = arena.allocate(UEVENT_BYTES);
            while (true) {
                var readable = Descriptors.awaitReadable(List.of(wakeUp, posixLocks, uevents));
                if (readable.contains(wakeUp)) {
                    return;
                }
                // The last requests of a mount come before its unmount.
                if (readable.contains(posixLocks)) {
                    readRequest(buffer, events);
                }
                if (readable.contains(uevents)) {
                    readUevent(buffer, events);
                }
            }
        }
    }

    private void readRequest(MemorySegment buffer, Consumer<KernelEvent> events) {
        if (call("read", posixLocks, buffer.address(), RangeRequest.BYTES) == RangeRequest.BYTES) {
            RangeRequest.read(buffer.asSlice(0, RangeRequest.BYTES).asByteBuffer().order(ByteOrder.nativeOrder()))
                    .ifPresentOrElse(request -> events.accept(new KernelEvent.RangeAsked(request)),
                            () -> LOG.error("this kernel asks for POSIX locks in an unknown format, so fcntl hangs"));
        }
    }

    private void readUevent(MemorySegment buffer, Consumer<KernelEvent> events) {
        int length = call("recv", uevents, buffer.address(), UEVENT_BYTES, 0);
        if (length < 0) {
            LOG.error("uevents of the kernel were lost; if a mount or unmount of GFS2 hangs now, reboot this node");
        } else {
            Uevent.parse(buffer.asSlice(0, length).toArray(JAVA_BYTE)).event().ifPresent(events);
        }
    }

    void answer(RangeRequest answer) {
        try (var arena = Arena.ofConfined()) {
            if (call("write", posixLocks, arena.allocateFrom(JAVA_BYTE, answer.toBytes()).address(),
                    RangeRequest.BYTES) != RangeRequest.BYTES) {
                LOG.warn("the kernel has refused the answer to a POSIX lock: {}", answer);
            }
        }
    }

    void endListening() {
        Descriptors.raise(wakeUp);
    }

    /** No thread may use the descriptors any more. */
    @Override
    public void close() {
        opened.forEach(Descriptors::close);
    }
}
