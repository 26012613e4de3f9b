package io.tidemark.server.remoting;

import io.tidemark.server.settings.LimitSettings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test an empty store with the accounts of {@link AccountSession#serve}, and a session of its admin. */
public abstract class AccountFixture {

    @TempDir
    protected Path directory;

    @AutoClose
    protected ServedStore served;

    protected AccountSession ops;

    @BeforeEach
    protected final void serve() throws Exception {
        served = AccountSession.serve(directory, LimitSettings.NONE);
        ops = as("ops");
    }

    protected final AccountSession as(String account) throws IOException {
        return new AccountSession(served, account);
    }
}
