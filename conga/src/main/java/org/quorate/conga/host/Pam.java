package org.quorate.conga.host;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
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
public final class Pam implements SystemAccounts {
    private static final Logger LOG = LoggerFactory.getLogger(Pam.class);
    private static final int PROMPT_ECHO_OFF = 1;
    private static final int DISALLOW_NULL_AUTHTOK = 1;
    private static final int ITEM_RHOST = 4;
    private static final int SUCCESS = 0;
    private static final int NEW_PASSWORD_REQUIRED = 12;
    private static final int CONVERSATION_ERROR = 19;
    private static final Linker LINKER = Linker.nativeLinker();

    private final String service;

    /** Uses the rules of this file in /etc/pam.d. */
    public Pam(String service) {
        this.service = service;
    }

    @Override
    public Verdict logIn(String user, String address, String password) {
        return password.isEmpty() ? Verdict.REFUSED : ask(user, address, password);
    }

    /** The age of the password does not matter here, because it is not used. */
    @Override
    public boolean admits(String user, String address) throws IOException {
        // Some account rules let a name pass that they do not know.
        return NameService.entryOf(user).isPresent() && !NameService.isLocked(user)
                && ask(user, address, "") != Verdict.REFUSED;
    }

    @Override
    public boolean lacksPassword(String user) throws IOException {
        return NameService.lacksPassword(user);
    }

    /** Blocks, but not a carrier thread: PAM sleeps in native code after a wrong password. */
    private Verdict ask(String user, String address, String password) {
        if ((user + address + password).indexOf(0) >= 0) {
            return Verdict.REFUSED;
        }
        return CompletableFuture.supplyAsync(() -> check(user, address, password),
                        task -> Thread.ofPlatform().name("pam").daemon().start(task))
                .completeOnTimeout(Verdict.REFUSED, 30, TimeUnit.SECONDS).join();
    }

    /** Without a password, it checks only the account. */
    private Verdict check(String user, String address, String password) {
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
                return Verdict.REFUSED;
            }
            var handle = out.get(ADDRESS, 0);
            int status = (int) function(pam, "pam_set_item", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS)
                    .invokeExact(handle, ITEM_RHOST, arena.allocateFrom(address));
            if (status == SUCCESS && !password.isEmpty()) {
                status = call(pam, "pam_authenticate", handle, DISALLOW_NULL_AUTHTOK);
            }
            var verdict = Verdict.REFUSED;
            if (status == SUCCESS) {
                status = call(pam, "pam_acct_mgmt", handle, DISALLOW_NULL_AUTHTOK);
                verdict = switch (status) {
                    case SUCCESS -> Verdict.ACCEPTED;
                    case NEW_PASSWORD_REQUIRED -> Verdict.PASSWORD_EXPIRED;
                    default -> Verdict.REFUSED;
                };
            }
            call(pam, "pam_end", handle, status);
            return verdict;
        } catch (Throwable failed) {
            LOG.warn("cannot check system accounts: {}", failed.getMessage());
            return Verdict.REFUSED;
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
