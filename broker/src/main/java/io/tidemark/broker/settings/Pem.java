package io.tidemark.broker.settings;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and unencrypted PKCS #8 keys from PEM files (RFC 7468). */
final class Pem {
    private static final Pattern CERTIFICATE = block("CERTIFICATE");
    private static final Pattern PRIVATE_KEY = block("PRIVATE KEY");

    private Pem() {}

    private static Pattern block(String label) {
        return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END " + label + "-----");
    }

    /** Returns the certificates in file order, at least one. */
    static List<Certificate> certificates(SettingFile file) throws IOException {
        List<Certificate> certificates = new ArrayList<>();
        Matcher block = CERTIFICATE.matcher(file.read());
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            while (block.find()) {
                certificates.add(factory.generateCertificate(new ByteArrayInputStream(bytes(block))));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw file.problem("certificate number " + (certificates.size() + 1) + " is corrupt; copy it again", e);
        }
        if (certificates.isEmpty()) {
            throw file.problem("expected a PEM file with a -----BEGIN CERTIFICATE----- block", null);
        }
        return certificates;
    }

    /** Returns the file's private key, which must belong to the certificate. */
    static PrivateKey privateKey(SettingFile file, Certificate certificate) throws IOException {
        Matcher block = PRIVATE_KEY.matcher(file.read());
        if (!block.find()) {
            throw file.problem(
                    "expected an unencrypted PKCS #8 key in a -----BEGIN PRIVATE KEY----- block; convert other keys "
                            + "with: openssl pkcs8 -topk8 -nocrypt -in OLD-FILE -out NEW-FILE",
                    null);
        }
        String mismatch = "the private key is corrupt or does not match the first certificate in "
                + PluginSetting.TLS_CERTIFICATE.key + "; use the key that the certificate was issued for";
        PublicKey publicKey = certificate.getPublicKey();
        try {
            PrivateKey key = KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(bytes(block)));
            if (!match(key, publicKey)) {
                throw file.problem(mismatch, null);
            }
            return key;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw file.problem(mismatch, e);
        }
    }

    private static boolean match(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        String type = key.getAlgorithm();
        Signature signature = Signature.getInstance(
                type.equals("RSA") ? "SHA256withRSA" : type.equals("EC") ? "SHA256withECDSA" : type);
        signature.initSign(key);
        signature.update((byte) 1);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update((byte) 1);
        return signature.verify(signed);
    }

    private static byte[] bytes(Matcher block) {
        return Base64.getMimeDecoder().decode(block.group(1));
    }
}
