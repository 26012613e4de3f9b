package io.tidemark.cli.connect;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Supplies option defaults from environment variables: the servers ({@code TIDEMARK_SERVERS}, or else a node on this
 * machine), the TLS settings and the account.
 */
public final class EnvironmentDefaults implements IDefaultValueProvider {

    public static final String SERVERS_VARIABLE = "TIDEMARK_SERVERS";
    static final String SERVER_OPTION = "--server";
    static final String LOCAL_NODE = "127.0.0.1:10921";

    private final Map<String, String> environment;
    private final String servers;

    public EnvironmentDefaults(Map<String, String> environment) {
        this.environment = environment;
        String told = environment.getOrDefault(SERVERS_VARIABLE, "").strip();
        servers = told.isEmpty() ? LOCAL_NODE : told;
    }

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return null;
        }
        String name = option.longestName();
        String variable = TlsArguments.VARIABLES.getOrDefault(name, AccountArguments.VARIABLES.get(name));
        return name.equals(SERVER_OPTION) ? servers : variable == null ? null : environment.get(variable);
    }
}
