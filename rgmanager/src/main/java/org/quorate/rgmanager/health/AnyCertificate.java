package org.quorate.rgmanager.health;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Accepts every server. A health check asks its own node, by a name that is in no certificate, and no restart would
 * repair one that has expired.
 */
final class AnyCertificate implements X509TrustManager {
    static final SSLSocketFactory SOCKETS = sockets();

    private AnyCertificate() {}

    private static SSLSocketFactory sockets() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new AnyCertificate()}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java has no TLS", missing);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {
        throw new UnsupportedOperationException("a health check accepts no clients");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
        // See the class.
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
