package io.tidemark.broker.settings;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The account that signs the plug-in's requests. Thread-safe. */
public final class Account {
    public final String name;
    private final String secretKey;
    private final @Nullable SettingFile secretKeyFile;

    private volatile String acceptedSecretKey = "";

    private Account(String name, String secretKey, @Nullable SettingFile secretKeyFile) {
        this.name = name;
        this.secretKey = secretKey;
        this.secretKeyFile = secretKeyFile;
    }

    static @Nullable Account of(SettingValues values) {
        values.requireWith(Setting.SECRET_KEY, Setting.ACCOUNT);
        values.requireWith(Setting.SECRET_KEY_FILE, Setting.ACCOUNT);
        if (!values.has(Setting.ACCOUNT)) {
            return null;
        }
        if (values.has(Setting.SECRET_KEY) == values.has(Setting.SECRET_KEY_FILE)) {
            throw new IllegalArgumentException(
                    values.name(Setting.ACCOUNT) + " needs one secret key; set exactly one of "
                            + values.name(Setting.SECRET_KEY_FILE) + " and " + values.name(Setting.SECRET_KEY));
        }
        String name = values.text(Setting.ACCOUNT);
        if (!name.matches("[^\\s#]+")) {
            throw values.invalid(Setting.ACCOUNT, name, "an account's name from the nodes' accounts file");
        }
        return new Account(name, values.text(Setting.SECRET_KEY), SettingFile.of(values, Setting.SECRET_KEY_FILE));
    }

    /** Records the key with which a new connection has succeeded. */
    public void accepted(String key) {
        acceptedSecretKey = key;
    }

    /** Returns the last {@link #accepted} key. Open connections sign with it, so they follow a rotation, but not a wrong file. */
    public String acceptedSecretKey() {
        return acceptedSecretKey;
    }

    /** Returns the secret key. A key file is read again on each call, so that the key can be rotated. */
    public String readSecretKey() throws IOException {
        if (secretKeyFile == null) {
            return secretKey;
        }
        String secret = SettingValues.trim(secretKeyFile.read());
        if (secret.isEmpty() || secret.chars().anyMatch(c -> c == '\n' || c == '\r' || c == 0)) {
            throw secretKeyFile.problem(
                    "expected one line with the secret key of " + name + " and nothing else, saved as UTF-8", null);
        }
        return secret;
    }
}
