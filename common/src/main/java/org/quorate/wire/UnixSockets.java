package org.quorate.wire;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.SecureRandomSpi;

/**
 * Opens Unix sockets without loading the JDK's security providers, which takes a tenth of a command's run time.
 *
 * <p>Before its first Unix socket, the JDK looks up a random generator that it uses only to name unnamed listeners.
 * For that one look-up, this thread gets a provider that defers the work until random bytes are needed. That takes
 * {@code --add-exports java.base/sun.security.jca}; without it, or if the JDK changes, the first socket is just slower.
 */
final class UnixSockets {
    private static final String JCA = "sun.security.jca";
    private static final String RANDOM = "SecureRandom";
    private static final String ALGORITHM = "NativePRNGNonBlocking";

    static {
        if (Provider.class.getModule().isExported(JCA, UnixSockets.class.getModule())) {
            try {
                initializeWith(new DeferringProvider());
            } catch (ReflectiveOperationException otherJdk) {
                // The JDK initializes its sockets in the usual way.
            }
        }
    }

    private UnixSockets() {}

    static SocketChannel open() throws IOException {
        return SocketChannel.open(StandardProtocolFamily.UNIX);
    }

    private static void initializeWith(Provider provider) throws ReflectiveOperationException {
        var providers = Class.forName(JCA + ".Providers");
        var list = Class.forName(JCA + ".ProviderList");
        var end = providers.getMethod("endThreadProviderList", list);
        Object only = list.getMethod("newList", Provider[].class).invoke(null, (Object) new Provider[] {provider});
        Object previous = providers.getMethod("beginThreadProviderList", list).invoke(null, only);
        try {
            Class.forName("sun.nio.ch.UnixDomainSockets");
        } finally {
            end.invoke(null, previous);
        }
    }

    private static final class DeferringProvider extends Provider {
        private static final long serialVersionUID = 1;

        DeferringProvider() {
            super("Deferring", "1", "Creates the default random generator on demand");
        }

        @Override
        public Service getService(String type, String algorithm) {
            if (!type.equals(RANDOM) || !algorithm.equals(ALGORITHM)) {
                return null;
            }
            return new Service(this, type, algorithm, DeferredRandom.class.getName(), null, null) {
                @Override
                public Object newInstance(Object parameter) {
                    return new DeferredRandom();
                }
            };
        }
    }

    private static final class DeferredRandom extends SecureRandomSpi {
        private static final long serialVersionUID = 1;

        @Override
        protected void engineSetSeed(byte[] seed) {
            // The default generator seeds itself.
        }

        @Override
        protected void engineNextBytes(byte[] bytes) {
            new SecureRandom().nextBytes(bytes);
        }

        @Override
        protected byte[] engineGenerateSeed(int length) {
            return new SecureRandom().generateSeed(length);
        }
    }
}
