package io.muster.world.sql;

import io.muster.node.error.ErrorCode;
import io.muster.node.machine.SecretFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the password of a database from its file. */
public final class DatabasePassword
{
    private DatabasePassword()
    {
    }

    /**
     * Returns the first line of a file, or an empty text if the name of the file is empty.
     *
     * @param setting the setting that names the file, for the message.
     * @throws CodedException CONFIG_MISSING, or CONFIG_MALFORMED if other users can read the file.
     */
    public static String read(final String setting, final String file)
    {
        if (file.isEmpty())
        {
            return "";
        }
        try
        {
            SecretFile.checkPermissions(setting, Path.of(file));
            return Files.readString(Path.of(file)).lines().findFirst().orElse("");
        }
        catch (final IOException ex)
        {
            throw ErrorCode.CONFIG_MISSING.exception(setting + ": cannot read " + file);
        }
    }
}
