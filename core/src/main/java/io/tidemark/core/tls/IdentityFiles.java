package io.tidemark.core.tls;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The PEM files of an {@link Identity}. The certificate and the key may be in the same file.
 *
 * @param certificate the leaf certificate, followed by any intermediate CA certificates
 * @param key the private key
 * @param keyPassword the password of an encrypted key, or ""
 */
public record IdentityFiles(Path certificate, Path key, String keyPassword) {

    public Identity read() throws PemException {
        List<X509Certificate> chain = PemFile.read(certificate).certificates();
        PrivateKey privateKey = PemFile.read(key).privateKey(keyPassword);
        if (!Identity.belongTogether(privateKey, chain.get(0).getPublicKey())) {
            throw new PemException(key, "the private key does not match the first certificate in " + certificate, null);
        }
        return new Identity(privateKey, chain);
    }

    /** Returns the file paths, never the password. */
    @Override
    public String toString() {
        return certificate + ", " + key;
    }
}
