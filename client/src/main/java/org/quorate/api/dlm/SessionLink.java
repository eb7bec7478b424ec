package org.quorate.api.dlm;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.quorate.wire.Cbor;
import org.quorate.wire.Frame;
import org.quorate.wire.Greeting;
import org.quorate.wire.Hello;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;

/**
 * The requests and answers of a {@link LockSession}. A thread that waits for an answer reads the socket itself, which
 * saves a thread switch; a background thread reads only while nobody else does. Callers hold the session's mutex.
 */
final class SessionLink {
    private final SessionSocket socket;
    private final ReentrantLock mutex;
    private final Consumer<DlmEvent> events;

    /** The unanswered requests by id, oldest first. */
    private final SequencedMap<Long, Call> calls = new LinkedHashMap<>();
    private long lastId;
    private boolean reading;
    private volatile IOException failure;

    private final class Call {
        final Condition wakeUp = mutex.newCondition();
        Frame answer;
    }

    /** Connects; {@code events} is called with the mutex held. */
    SessionLink(Path path, String program, ReentrantLock mutex, Consumer<DlmEvent> events) throws IOException {
        this.mutex = mutex;
        this.events = events;
        socket = new SessionSocket(path);
        send(Greeting.of(Hello.of(program)));
    }

    /** Sends a request and waits for its answer. The mutex is released meanwhile. */
    DlmReply call(DlmRequest request) throws IOException, RefusedException, InterruptedException {
        long id = ++lastId;
        var call = new Call();
        calls.put(id, call);
        try {
            send(DlmProtocol.LOCAL.requests().frame(Frame.Kind.REQUEST, id, request));
            while (call.answer == null && isOpen()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                } else if (reading) {
                    call.wakeUp.await();
                } else {
                    read();
                }
            }
        } finally {
            calls.remove(id);
            passOnReading();
        }
        checkOpen();
        if (call.answer.kind() == Frame.Kind.ERROR) {
            throw new RefusedException(Cbor.read(call.answer.payload(), Refused.class));
        }
        return DlmProtocol.LOCAL.replies().message(call.answer);
    }

    /** Sends a request that gets no answer. */
    void tell(DlmRequest request) {
        send(DlmProtocol.LOCAL.requests().frame(Frame.Kind.EVENT, 0, request));
    }

    private void send(Frame frame) {
        try {
            socket.send(frame);
        } catch (IOException gone) {
            fail(gone);
        }
    }

    private void passOnReading() {
        if (!reading && !calls.isEmpty()) {
            calls.firstEntry().getValue().wakeUp.signal();
        }
    }

    private void read() {
        try {
            for (var frame : receiveUnlocked()) {
                var call = calls.remove(frame.id());
                if (call != null) {
                    call.answer = frame;
                    call.wakeUp.signal();
                } else if (frame.kind() == Frame.Kind.EVENT && frame.type() != Hello.TYPE) {
                    events.accept(DlmProtocol.LOCAL.events().message(frame));
                }
            }
        } catch (IOException gone) {
            fail(gone);
        }
    }

    private List<Frame> receiveUnlocked() throws IOException {
        reading = true;
        mutex.unlock();
        try {
            return socket.receive();
        } finally {
            mutex.lock();
            reading = false;
        }
    }

    /**
     * The background thread's work, without the mutex. Returns why the connection ended.
     *
     * @param idle how long the socket goes unread before this thread takes over
     */
    String readWhileIdle(Duration idle) {
        long seen = 0;
        while (isOpen()) {
            LockSupport.parkNanos(idle.toNanos());
            mutex.lock();
            try {
                while (isOpen() && !reading && lastId == seen) {
                    read();
                }
                seen = lastId;
                passOnReading();
            } finally {
                mutex.unlock();
            }
        }
        return failure.getMessage();
    }

    boolean isOpen() {
        return failure == null;
    }

    void checkOpen() throws IOException {
        if (!isOpen()) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    /** Ends the connection; dlmd then releases all its locks. */
    void fail(IOException why) {
        if (isOpen()) {
            failure = why;
            calls.values().forEach(call -> call.wakeUp.signal());
            try {
                socket.close();
            } catch (IOException closing) {
                why.addSuppressed(closing);
            }
        }
    }
}
