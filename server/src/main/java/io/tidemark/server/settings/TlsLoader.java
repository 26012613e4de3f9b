package io.tidemark.server.settings;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.core.tls.Identity;
import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.core.tls.PemException;
import io.tidemark.core.tls.PemFile;
import io.tidemark.core.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Optional;

/** Builds the TLS settings, and reads the files that they name so that an unusable file is reported at startup. */
final class TlsLoader {

    private final Keys keys;
    private final SettingsLoader loader;

    TlsLoader(Keys keys, SettingsLoader loader) {
        this.keys = keys;
        this.loader = loader;
    }

    /** Reports problems to the loader. Call after each key has been validated individually. */
    void check() {
        checkServer();
        checkHttp();
        if (loader.areGood(keys.tlsRaftEnable) && areGood(keys.tlsRaft) && loader.value(keys.tlsRaftEnable)) {
            String reason = keys.tlsRaftEnable.name() + " is true";
            if (checkIdentity(keys.tlsRaft, reason) && loader.areGood(keys.nodeId, keys.members)) {
                checkRaftHost(reason);
            }
            checkAuthorities(keys.tlsRaft, reason);
        }
    }

    /** Checks that the certificate covers this node's host in {@code members}; other nodes reject it otherwise. */
    private void checkRaftHost(String reason) {
        String nodeId = loader.value(keys.nodeId);
        loader.value(keys.members).stream()
                .filter(member -> member.nodeId().equals(nodeId))
                .forEach(self -> reads(keys.tlsRaft.certPath(), reason, path -> {
                    Identity own = files(keys.tlsRaft).own().read();
                    if (!own.isFor(self.host())) {
                        throw new PemException(
                                path,
                                "the certificate of " + own + " is not valid for " + self.host()
                                        + ", this node's host in members; add the host to subjectAltName",
                                null);
                    }
                }));
    }

    private void checkServer() {
        TlsFileKeys files = keys.tlsServer;
        if (!loader.areGood(keys.tlsServerMode, keys.tlsServerClientAuth) || !areGood(files) || !isServerOn()) {
            return;
        }
        checkIdentity(files, keys.tlsServerMode.name() + " is not disabled");
        if (loader.value(keys.tlsServerClientAuth) != ClientAuth.NONE) {
            checkAuthorities(files, keys.tlsServerClientAuth.name() + " is not none");
        } else if (loader.value(files.trustCertPath()).isPresent()) {
            loader.problem(
                    keys.tlsServerClientAuth,
                    "optional or require, because " + files.trustCertPath().name() + " is set");
        }
    }

    private void checkHttp() {
        if (loader.areGood(keys.tlsHttpEnable) && areGood(keys.tlsHttp) && loader.value(keys.tlsHttpEnable)) {
            String reason = keys.tlsHttpEnable.name() + " is true";
            checkIdentity(keys.tlsHttp, reason);
            if (loader.value(keys.tlsHttp.trustCertPath()).isPresent()) {
                checkAuthorities(keys.tlsHttp, reason);
            }
        }
    }

    /** Returns the TLS settings of the client port, if TLS is on. */
    Optional<TlsSettings> server() {
        return isServerOn()
                ? Optional.of(new TlsSettings(
                        loader.value(keys.tlsServerMode) == TlsMode.ENFORCING,
                        files(keys.tlsServer),
                        loader.value(keys.tlsServerClientAuth)))
                : Optional.empty();
    }

    /** Returns the TLS settings of the HTTP port, if TLS is on. Setting a CA makes client certificates mandatory. */
    Optional<TlsSettings> http() {
        if (!loader.value(keys.tlsHttpEnable)) {
            return Optional.empty();
        }
        TlsFiles files = files(keys.tlsHttp);
        return Optional.of(
                new TlsSettings(true, files, files.trusted().isPresent() ? ClientAuth.REQUIRE : ClientAuth.NONE));
    }

    /** Returns the TLS files of the Raft port, if TLS is on. */
    Optional<TlsFiles> raft() {
        return loader.value(keys.tlsRaftEnable) ? Optional.of(files(keys.tlsRaft)) : Optional.empty();
    }

    private boolean isServerOn() {
        return loader.value(keys.tlsServerMode) != TlsMode.DISABLED;
    }

    private boolean areGood(TlsFileKeys files) {
        return loader.areGood(files.certPath(), files.keyPath(), files.keyPassword(), files.trustCertPath());
    }

    private TlsFiles files(TlsFileKeys files) {
        IdentityFiles own = new IdentityFiles(
                loader.value(files.certPath()).orElseThrow(),
                loader.value(files.keyPath()).orElseThrow(),
                loader.value(files.keyPassword()));
        return new TlsFiles(own, loader.value(files.trustCertPath()));
    }

    /** Returns whether the files hold a certificate and its key; if not, reports the problem to the loader. */
    private boolean checkIdentity(TlsFileKeys files, String reason) {
        boolean certificate =
                reads(files.certPath(), reason, path -> PemFile.read(path).certificates());
        boolean key = reads(
                files.keyPath(), reason, path -> PemFile.read(path).privateKey(loader.value(files.keyPassword())));
        return certificate
                && key
                && reads(files.keyPath(), reason, path -> files(files).own().read());
    }

    private void checkAuthorities(TlsFileKeys files, String reason) {
        reads(files.trustCertPath(), reason, path -> PemFile.read(path).certificates());
    }

    /** Returns whether the file is set and readable; if not, reports the problem to the loader. */
    private boolean reads(Setting<Optional<Path>> file, String reason, Reading reading) {
        Optional<Path> path = loader.value(file);
        if (path.isEmpty()) {
            loader.problem(file, "a PEM file, because " + reason);
            return false;
        }
        try {
            reading.read(path.get());
            return true;
        } catch (PemException e) {
            loader.problem(file, "a usable PEM file: " + e.problem());
            return false;
        }
    }

    private interface Reading {

        void read(Path file) throws PemException;
    }
}
