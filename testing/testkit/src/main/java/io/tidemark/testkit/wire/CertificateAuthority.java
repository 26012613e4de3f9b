package io.tidemark.testkit.wire;

import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A certificate authority (CA) that issues certificates with openssl, as an operator would, and keeps them in a directory.
 * They are valid for a month.
 */
public final class CertificateAuthority {

    private static final List<String> NEW_KEY =
            List.of("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc");
    private static final String DAYS = "30";

    private final Path directory;

    private CertificateAuthority(Path directory) {
        this.directory = directory;
    }

    /** Creates a CA in a new directory. */
    public static CertificateAuthority create(Path directory) throws IOException {
        CertificateAuthority authority = new CertificateAuthority(Files.createDirectories(directory));
        List<String> request =
                new ArrayList<>(List.of("req", "-x509", "-days", DAYS, "-subj", "/CN=" + directory.getFileName()));
        request.addAll(NEW_KEY);
        request.addAll(List.of("-keyout", "ca.key", "-out", "ca.crt"));
        authority.openssl(request);
        return authority;
    }

    /** Returns the CA's own certificate. */
    public Path certificate() {
        return directory.resolve("ca.crt");
    }

    /**
     * Issues a certificate in NAME.crt with its key in NAME.key, and replaces an earlier one.
     *
     * @param hosts its subject alternative names, as "DNS:name" or "IP:address"
     * @return the two files and this CA's certificate
     */
    public TlsFiles issue(String name, String... hosts) throws IOException {
        request(name, hosts);
        return sign(name, DAYS);
    }

    /** As {@link #issue}, but it expired yesterday. */
    public TlsFiles issueExpired(String name, String... hosts) throws IOException {
        request(name, hosts);
        return sign(name, "-1");
    }

    private void request(String name, String... hosts) throws IOException {
        List<String> request = new ArrayList<>(List.of("req", "-subj", "/CN=" + name));
        request.addAll(NEW_KEY);
        if (hosts.length > 0) {
            request.addAll(List.of("-addext", "subjectAltName=" + String.join(",", hosts)));
        }
        request.addAll(List.of("-keyout", name + ".key", "-out", name + ".csr"));
        openssl(request);
    }

    private TlsFiles sign(String name, String days) throws IOException {
        openssl(List.of(
                "x509",
                "-req",
                "-in",
                name + ".csr",
                "-CA",
                "ca.crt",
                "-CAkey",
                "ca.key",
                "-days",
                days,
                "-copy_extensions",
                "copy",
                "-out",
                name + ".crt"));
        IdentityFiles own = new IdentityFiles(directory.resolve(name + ".crt"), directory.resolve(name + ".key"), "");
        return new TlsFiles(own, Optional.of(certificate()));
    }

    private void openssl(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("openssl"));
        command.addAll(arguments);
        ProcessBuilder inDirectory =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        EndedProgram program = EndedProgram.of(inDirectory, "");
        if (!program.isGood()) {
            throw new IOException(String.join(" ", command) + ": " + program.said());
        }
    }
}
