package io.muster.world.account;

import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

class SqliteAccountsTest extends SqlAccountContract
{
    @TempDir
    Path directory;

    @Override
    Map<String, String> newDatabase()
    {
        return AccountFixture.sqlite(assertDoesNotThrow(() -> Files.createTempDirectory(directory, "accounts")));
    }
}
