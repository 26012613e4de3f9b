package io.tidemark.core.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * A PEM file (RFC 7468) with certificates, a private key, or both.
 *
 * <p>Netty can read PEM files too, but does not expose the key. A key that does not match its certificate would then go
 * unnoticed until the first client failed.
 */
public final class PemFile {

    private static final int BYTES_MAX = 4 << 20;

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    /** The key algorithms to try in turn. A key factory can only parse keys of its own algorithm. */
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "EdDSA");

    private final Path file;
    private final List<Block> blocks;

    private PemFile(Path file, List<Block> blocks) {
        this.file = file;
        this.blocks = blocks;
    }

    private record Block(String label, String text) {}

    /** Reads all PEM blocks of a file. */
    public static PemFile read(Path file) throws PemException {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text = new String(in.readNBytes(BYTES_MAX + 1), ISO_8859_1);
        } catch (NoSuchFileException e) {
            throw new PemException(file, "no such file", e);
        } catch (AccessDeniedException e) {
            throw new PemException(file, "permission denied", e);
        } catch (IOException e) {
            throw new PemException(file, "cannot read the file: " + e.getMessage(), e);
        }
        if (text.length() > BYTES_MAX) {
            throw new PemException(
                    file, "the file is larger than " + (BYTES_MAX >> 20) + " MiB; correct the path", null);
        }
        List<Block> blocks = new ArrayList<>();
        Matcher block = BLOCK.matcher(text);
        while (block.find()) {
            blocks.add(new Block(block.group(1), block.group(2)));
        }
        return new PemFile(file, List.copyOf(blocks));
    }

    /** Returns the certificates in file order, at least one. */
    public List<X509Certificate> certificates() throws PemException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks) {
            if (block.label().equals("CERTIFICATE")) {
                certificates.add(certificate(block, certificates.size() + 1));
            }
        }
        if (certificates.isEmpty()) {
            throw problem("not a PEM certificate: no -----BEGIN CERTIFICATE----- block found", null);
        }
        return List.copyOf(certificates);
    }

    private X509Certificate certificate(Block block, int number) throws PemException {
        String name = "certificate number " + number;
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(bytes(block, name)));
        } catch (CertificateException e) {
            throw problem(name + " is corrupt", e);
        }
    }

    /**
     * Returns the first private key.
     *
     * @param password the key's password; ignored if the key is not encrypted
     */
    public PrivateKey privateKey(String password) throws PemException {
        Block block = blocks.stream()
                .filter(candidate -> candidate.label().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> problem("not a PEM private key: no -----BEGIN PRIVATE KEY----- block found", null));
        return switch (block.label()) {
            case "PRIVATE KEY" -> key(new PKCS8EncodedKeySpec(bytes(block, "the private key")));
            case "ENCRYPTED PRIVATE KEY" -> key(decrypted(bytes(block, "the private key"), password));
            default ->
                throw problem(
                        "unsupported key format " + block.label()
                                + ", expected PKCS #8; convert it with: openssl pkcs8 -topk8 -in " + file
                                + " -out NEW-FILE",
                        null);
        };
    }

    private PKCS8EncodedKeySpec decrypted(byte[] encrypted, String password) throws PemException {
        if (password.isEmpty()) {
            throw problem("the private key is encrypted, but no password was given", null);
        }
        try {
            EncryptedPrivateKeyInfo key = new EncryptedPrivateKeyInfo(encrypted);
            AlgorithmParameters parameters = key.getAlgParameters();
            // The JDK names a PBES2 cipher after its parameters, because "PBES2" alone identifies no algorithm.
            String algorithm = key.getAlgName().startsWith("PBEWith") ? key.getAlgName() : String.valueOf(parameters);
            SecretKey secret =
                    SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password.toCharArray()));
            Cipher cipher = Cipher.getInstance(algorithm);
            cipher.init(Cipher.DECRYPT_MODE, secret, parameters);
            return key.getKeySpec(cipher);
        } catch (InvalidKeySpecException e) {
            throw problem("wrong password for the private key", e);
        } catch (IOException | GeneralSecurityException e) {
            throw problem(
                    "the private key is corrupt or uses unsupported legacy encryption; re-encrypt "
                            + "it with: openssl pkcs8 -topk8 -in " + file
                            + " -out NEW-FILE",
                    e);
        }
    }

    private PrivateKey key(PKCS8EncodedKeySpec encoded) throws PemException {
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (InvalidKeySpecException e) {
                // The key uses a different algorithm; try the next one.
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("this JVM does not support " + algorithm, e);
            }
        }
        throw problem(
                "the private key is corrupt, or its algorithm is not one of " + String.join(", ", KEY_ALGORITHMS),
                null);
    }

    private byte[] bytes(Block block, String name) throws PemException {
        try {
            return Base64.getMimeDecoder().decode(block.text());
        } catch (IllegalArgumentException e) {
            throw problem(name + " is corrupt", e);
        }
    }

    private PemException problem(String problem, @Nullable Throwable cause) {
        return new PemException(file, problem, cause);
    }
}
