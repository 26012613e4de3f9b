package io.tidemark.broker.settings;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** How the plug-in verifies nodes and identifies itself with TLS. Thread-safe. */
public final class PluginTls {
    private final @Nullable SettingFile trust;
    private final @Nullable SettingFile certificate;
    private final @Nullable SettingFile key;

    /** Whether a node's certificate must be for the host that the plug-in connects to. */
    public final boolean hostNameVerification;

    /** A hash of the files' content when they were last found usable, or 0. */
    private volatile int usableHash;

    /** When the certificate that each server has last presented expires. */
    private final Map<String, Instant> nodeEnds = new ConcurrentHashMap<>();

    private PluginTls(SettingValues values) {
        trust = SettingFile.of(values, PluginSetting.TLS_TRUST);
        certificate = SettingFile.of(values, PluginSetting.TLS_CERTIFICATE);
        key = SettingFile.of(values, PluginSetting.TLS_KEY);
        hostNameVerification = values.flag(PluginSetting.TLS_HOST_NAME_VERIFICATION, true);
    }

    /** Returns null if TLS is off. Any TLS file turns it on, unless {@code tidemarkTls} is false. */
    static @Nullable PluginTls of(SettingValues values) {
        values.requireWith(PluginSetting.TLS_CERTIFICATE, PluginSetting.TLS_KEY);
        values.requireWith(PluginSetting.TLS_KEY, PluginSetting.TLS_CERTIFICATE);
        PluginTls tls = new PluginTls(values);
        return values.flag(PluginSetting.TLS, tls.trust != null || tls.certificate != null) ? tls : null;
    }

    /** Checks the files, and returns a hash of their content. Parses them only if they have changed, because that takes milliseconds. */
    int checkFiles() throws IOException {
        int hash = 1;
        for (SettingFile file : Arrays.asList(trust, certificate, key)) {
            hash = 31 * hash + (file == null ? 0 : file.read().hashCode());
        }
        if (hash != usableHash) {
            readContext();
            usableHash = hash;
        }
        return hash;
    }

    public void presented(String server, X509Certificate accepted) {
        nodeEnds.put(server, accepted.getNotAfter().toInstant());
    }

    /** Whether no new connection can succeed. Open ones outlast their certificates, and would hide that until the next restart. */
    public boolean haveAllNodesExpired(Instant now) {
        return !nodeEnds.isEmpty() && nodeEnds.values().stream().allMatch(now::isAfter);
    }

    /** Creates a context from the files' current content, so that certificates can be rotated. */
    public SSLContext readContext() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers(), trustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(PluginSetting.TLS.key + ": this JVM cannot use the TLS files: " + e, e);
        }
    }

    private KeyManager[] keyManagers() throws IOException, GeneralSecurityException {
        if (certificate == null || key == null) {
            return new KeyManager[0];
        }
        List<Certificate> chain = Pem.certificates(certificate);
        char[] noPassword = {};
        KeyStore store = emptyStore();
        store.setKeyEntry("broker", Pem.privateKey(key, chain.get(0)), noPassword, chain.toArray(new Certificate[0]));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, noPassword);
        return factory.getKeyManagers();
    }

    private TrustManager[] trustManagers() throws IOException, GeneralSecurityException {
        KeyStore store = null; // selects the JVM's trust store
        if (trust != null) {
            store = emptyStore();
            for (Certificate authority : Pem.certificates(trust)) {
                store.setCertificateEntry("ca" + store.size(), authority);
            }
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }
}
