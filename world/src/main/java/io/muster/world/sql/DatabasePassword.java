package io.muster.world.sql;

import io.muster.node.error.CodedException;
import io.muster.node.machine.SecretFile;
import io.muster.node.settings.Settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The password of a database or another service: the first line of a file, which may be replaced at any time. */
public final class DatabasePassword implements Supplier<String>
{
    private final String setting;
    private final String file;

    private volatile String last;
    private volatile String doubt = "";

    /** Reads the file for the first time, and throws as {@link #read} does. */
    public DatabasePassword(final String setting, final String file)
    {
        this.setting = setting;
        this.file = file;
        last = read(setting, file);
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

    /** Reads the file again. The last password stays for a pipe, and while the file is missing or empty. */
    @Override
    public String get()
    {
        try
        {
            final Path path = Path.of(file);
            final String line = Files.isRegularFile(path) ? SecretFile.firstLineOf(SecretFile.text(setting, path)) : "";
            last = line.isEmpty() ? last : line;
            doubt = "";
        }
        catch (final CodedException ex)
        {
            if (!ex.getMessage().equals(doubt))
            {
                doubt = ex.getMessage();
                Settings.printWarning(doubt + "; the earlier password stays in use");
            }
        }
        return last;
    }
}
