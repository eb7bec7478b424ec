package org.quorate.conga.host;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the password and the validity of a system account with libpam. Needs root for other users' accounts. */
@SuppressWarnings("restricted")
public final class Pam {
    private static final Logger LOG = LoggerFactory.getLogger(Pam.class);
    private static final int PROMPT_ECHO_OFF = 1;
    private static final int DISALLOW_NULL_AUTHTOK = 1;
    private static final int CONVERSATION_ERROR = 19;
    private static final Linker LINKER = Linker.nativeLinker();

    private Pam() {}

    /** Blocks, but not a carrier thread: PAM sleeps in native code after a wrong password. */
    public static boolean accepts(String service, String user, String password) {
        return !password.isEmpty() && (user + password).indexOf(0) < 0
                && CompletableFuture.supplyAsync(() -> check(service, user, password),
                        task -> Thread.ofPlatform().name("pam").daemon().start(task))
                .completeOnTimeout(false, 30, TimeUnit.SECONDS).join();
    }

    private static boolean check(String service, String user, String password) {
        try (var arena = Arena.ofConfined()) {
            var pam = SymbolLookup.libraryLookup("libpam.so.0", Arena.global());
            var signature = FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
            var conversation = arena.allocate(ADDRESS, 2);
            conversation.setAtIndex(ADDRESS, 0, LINKER.upcallStub(MethodHandles.lookup()
                    .findStatic(Pam.class, "converse", signature.toMethodType()), signature, arena));
            conversation.setAtIndex(ADDRESS, 1, arena.allocateFrom(password));
            var out = arena.allocate(ADDRESS);
            if ((int) function(pam, "pam_start", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS)
                    .invokeExact(arena.allocateFrom(service), arena.allocateFrom(user), conversation, out) != 0) {
                return false;
            }
            var handle = out.get(ADDRESS, 0);
            int status = call(pam, "pam_authenticate", handle, DISALLOW_NULL_AUTHTOK);
            if (status == 0) {
                status = call(pam, "pam_acct_mgmt", handle, DISALLOW_NULL_AUTHTOK);
            }
            call(pam, "pam_end", handle, status);
            return status == 0;
        } catch (Throwable failed) {
            LOG.warn("cannot check system accounts: {}", failed.getMessage());
            return false;
        }
    }

    private static int call(SymbolLookup pam, String name, MemorySegment handle, int argument) throws Throwable {
        return (int) function(pam, name, JAVA_INT, ADDRESS, JAVA_INT).invokeExact(handle, argument);
    }

    /** pam_conv(3). PAM frees the responses, so they come from malloc. Each is a pointer and a padded int. */
    private static int converse(int count, MemorySegment messages, MemorySegment out, MemorySegment password) {
        try {
            long word = ADDRESS.byteSize();
            var responses = (MemorySegment) function(LINKER.defaultLookup(), "calloc", ADDRESS, JAVA_LONG, JAVA_LONG)
                    .invokeExact((long) count, 2 * word);
            if (responses.address() == 0) {
                return CONVERSATION_ERROR;
            }
            for (int i = 0; i < count; i++) {
                var message = messages.reinterpret(count * word).getAtIndex(ADDRESS, i).reinterpret(word);
                if (message.get(JAVA_INT, 0) == PROMPT_ECHO_OFF) {
                    responses.reinterpret(count * 2 * word).setAtIndex(ADDRESS, 2L * i, (MemorySegment)
                            function(LINKER.defaultLookup(), "strdup", ADDRESS, ADDRESS).invokeExact(password));
                }
            }
            out.reinterpret(word).set(ADDRESS, 0, responses);
            return 0;
        } catch (Throwable failed) {
            return CONVERSATION_ERROR;
        }
    }

    private static MethodHandle function(SymbolLookup library, String name, MemoryLayout result, MemoryLayout... in) {
        return LINKER.downcallHandle(library.findOrThrow(name), FunctionDescriptor.of(result, in));
    }
}
