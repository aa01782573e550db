package io.muster.world.account;

import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

class SqliteAccountsTest extends SqlAccountContract
{
    @TempDir
    Path directory;

    @Override
    Map<String, String> newDatabase()
    {
        return AccountFixture.sqlite(directory);
    }
}
