package io.tidemark.core.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** Matches host names against a certificate's subjectAltName, as a TLS client does (RFC 6125). */
public final class CertificateHosts {

    /** Kinds of names in a certificate (RFC 5280, GeneralName). */
    private static final int DNS_NAME = 2;

    private static final int IP_ADDRESS = 7;

    private static final Pattern LITERAL = Pattern.compile("[0-9.]+|.*:.*");

    private CertificateHosts() {}

    /**
     * Returns whether the certificate is valid for the host.
     *
     * @param host a name or a literal address
     */
    public static boolean include(X509Certificate certificate, String host) {
        boolean literal = LITERAL.matcher(host).matches();
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names != null
                    && names.stream()
                            .anyMatch(name -> literal
                                    ? name.get(0).equals(IP_ADDRESS) && isSameAddress((String) name.get(1), host)
                                    : name.get(0).equals(DNS_NAME) && covers((String) name.get(1), host));
        } catch (CertificateParsingException e) {
            return false; // clients reject such a certificate too
        }
    }

    private static boolean isSameAddress(String one, String other) {
        try {
            return InetAddress.getByName(one).equals(InetAddress.getByName(other)); // literals: no DNS lookup
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Returns whether a DNS name, whose first label may be a wildcard, matches the host. */
    private static boolean covers(String name, String host) {
        int dot = host.indexOf('.');
        return name.equalsIgnoreCase(host)
                || (dot > 0 && name.startsWith("*.") && name.substring(1).equalsIgnoreCase(host.substring(dot)));
    }
}
