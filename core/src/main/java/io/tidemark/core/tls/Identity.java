package io.tidemark.core.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The TLS identity of one end of a connection: a certificate chain and its private key.
 *
 * @param chain the leaf certificate, followed by any intermediate CA certificates
 */
public record Identity(PrivateKey key, List<X509Certificate> chain) {

    private static final byte[] PROBE = {1};

    /** How long before expiry a certificate should be renewed. */
    private static final Duration RENEWAL = Duration.ofDays(14);

    public Identity {
        chain = List.copyOf(chain);
    }

    /** Returns when the leaf certificate expires. */
    public Instant validUntil() {
        return chain.get(0).getNotAfter().toInstant();
    }

    /** Returns a warning if the leaf certificate has expired or expires within two weeks. */
    public Optional<String> expiry(Instant now) {
        Instant end = validUntil();
        if (now.isBefore(end.minus(RENEWAL))) {
            return Optional.empty();
        }
        return Optional.of("the certificate of " + this + (now.isBefore(end) ? " expires" : " expired") + " on " + end
                + ", renew it (in a site, with bin/site --renew)");
    }

    /**
     * Returns whether the leaf certificate passes host name verification for this host.
     *
     * @param host the host name or IP address that clients connect to
     */
    public boolean isFor(String host) {
        return CertificateHosts.include(chain.get(0), host);
    }

    /** Returns whether the public key verifies what the private key signs. */
    static boolean belongTogether(PrivateKey key, PublicKey publicKey) {
        if (!key.getAlgorithm().equals(publicKey.getAlgorithm())) {
            return false;
        }
        String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(PROBE);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(PROBE);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false; // keys of different curves or lengths
        }
    }

    /** Returns the certificate's subject, never the key. */
    @Override
    public String toString() {
        return chain.get(0).getSubjectX500Principal().getName();
    }
}
