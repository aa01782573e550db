package io.muster.world.sql;

import io.muster.node.machine.SecretFile;
import io.muster.node.settings.Settings;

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
        final String text = SecretFile.text(setting, Path.of(file));
        SecretFile.doubtOf(setting, Path.of(file), text).ifPresent(Settings::printWarning);

        return SecretFile.firstLineOf(text);
    }
}
