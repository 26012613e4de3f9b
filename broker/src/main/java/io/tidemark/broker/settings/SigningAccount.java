package io.tidemark.broker.settings;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The account that signs the plug-in's requests. Thread-safe. */
public final class SigningAccount {
    public final String name;
    private final String secretKey;
    private final @Nullable SettingFile secretKeyFile;

    private volatile String acceptedSecretKey = "";

    private SigningAccount(String name, String secretKey, @Nullable SettingFile secretKeyFile) {
        this.name = name;
        this.secretKey = secretKey;
        this.secretKeyFile = secretKeyFile;
    }

    static @Nullable SigningAccount of(SettingValues values) {
        values.requireWith(PluginSetting.SECRET_KEY, PluginSetting.ACCOUNT);
        values.requireWith(PluginSetting.SECRET_KEY_FILE, PluginSetting.ACCOUNT);
        if (!values.has(PluginSetting.ACCOUNT)) {
            return null;
        }
        if (values.has(PluginSetting.SECRET_KEY) == values.has(PluginSetting.SECRET_KEY_FILE)) {
            throw new IllegalArgumentException(values.name(PluginSetting.ACCOUNT)
                    + " needs one secret key; set exactly one of " + values.name(PluginSetting.SECRET_KEY_FILE)
                    + " and " + values.name(PluginSetting.SECRET_KEY));
        }
        String name = values.text(PluginSetting.ACCOUNT);
        if (!name.matches("[^\\s#]+")) {
            throw values.invalid(PluginSetting.ACCOUNT, name, "an account's name from the nodes' accounts file");
        }
        return new SigningAccount(
                name, values.text(PluginSetting.SECRET_KEY), SettingFile.of(values, PluginSetting.SECRET_KEY_FILE));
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
