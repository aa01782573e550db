package io.muster.failover.fault.environment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Names for nodes in a hosts file of the drill's own, which is mounted over {@code /etc/hosts}. Only processes of the
 * drill see it.
 */
final class HostNames implements AutoCloseable
{
    private static final String HOSTS = "/etc/hosts";

    private final Path file;

    /** @param addresses by name. */
    HostNames(final Map<String, String> addresses)
    {
        try
        {
            file = Files.createTempFile("muster-hosts-", "");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        set(addresses);
        SystemTool.run("mount", "--bind", file.toString(), HOSTS);
    }

    /** Replaces all names. The file stays the same one, since it is mounted. */
    void set(final Map<String, String> addresses)
    {
        try
        {
            Files.writeString(file, addresses.entrySet().stream()
                .map((entry) -> entry.getValue() + " " + entry.getKey() + "\n")
                .collect(Collectors.joining("", "127.0.0.1 localhost\n", "")));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        SystemTool.succeeds("umount", HOSTS);
        try
        {
            Files.deleteIfExists(file);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
