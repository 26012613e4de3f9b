package io.tidemark.broker.settings;

import java.util.Locale;
import java.util.Properties;

/** The settings that an installer takes over from a broker.conf or a command line. They need not be complete or valid. */
public final class WrittenSettings {
    private final Properties brokerConf;
    private final SettingValues values;

    public WrittenSettings(Properties brokerConf, Properties system) {
        this.brokerConf = brokerConf;
        values = new SettingValues(brokerConf, system);
    }

    /** Returns the servers as written, or "". */
    public String servers() {
        return values.text(PluginSetting.SERVERS);
    }

    /** Returns the mode in lower case, or "". */
    public String mode() {
        return values.text(PluginSetting.MODE).toLowerCase(Locale.ROOT);
    }

    /** Whether a misspelt key was probably meant to choose a mode other than the full one. */
    public boolean isModeInDoubt() {
        return values.misspelt.entrySet().stream()
                .filter(misspelt -> misspelt.getValue() == PluginSetting.MODE)
                .map(misspelt -> SettingValues.unwrap(brokerConf.getProperty(misspelt.getKey(), "")))
                .anyMatch(mode -> !mode.equalsIgnoreCase("full"));
    }

    public boolean isStrictValid() {
        return values.text(PluginSetting.STRICT).matches("(?i)true|false|");
    }

    /** Whether the secret key itself is set, which rules out a file with the key. */
    public boolean hasSecretKey() {
        return values.has(PluginSetting.SECRET_KEY);
    }
}
