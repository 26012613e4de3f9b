package io.tidemark.server.settings;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.core.tls.Identity;
import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.core.tls.PemException;
import io.tidemark.core.tls.PemFile;
import io.tidemark.core.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Optional;

/** Makes the settings of TLS of their keys, and reads the files that they name, so that a bad one is told in time. */
final class TlsLoader {

    private final Keys keys;
    private final SettingsLoader loader;

    TlsLoader(Keys keys, SettingsLoader loader) {
        this.keys = keys;
        this.loader = loader;
    }

    /** Tells the loader what is wrong; after every key has been looked at for itself. */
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

    /** The other nodes connect to the host that stands among the members, and refuse a certificate for another one. */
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

    /** How the listener for clients speaks TLS, if it does. */
    Optional<TlsSettings> server() {
        return isServerOn()
                ? Optional.of(new TlsSettings(
                        loader.value(keys.tlsServerMode) == TlsMode.ENFORCING,
                        files(keys.tlsServer),
                        loader.value(keys.tlsServerClientAuth)))
                : Optional.empty();
    }

    /**
     * How the listener for HTTP speaks TLS, if it does. It has no accounts, so a certificate is all that can be asked
     * for.
     */
    Optional<TlsSettings> http() {
        if (!loader.value(keys.tlsHttpEnable)) {
            return Optional.empty();
        }
        TlsFiles files = files(keys.tlsHttp);
        return Optional.of(
                new TlsSettings(true, files, files.trusted().isPresent() ? ClientAuth.REQUIRE : ClientAuth.NONE));
    }

    /** With which files the nodes speak TLS with each other, if they do. */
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

    /** Whether the files have a certificate and its key; if not, the loader is told why. */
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

    /** Whether a file is named and can be read; if not, the loader is told why. */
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
