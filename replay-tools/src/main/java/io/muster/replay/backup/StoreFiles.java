package io.muster.replay.backup;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The SQLite databases in one directory: the shards of the store, and the accounts. */
public record StoreFiles(Path dir)
{
    /** The name of the directory, in the data of {@code up} and in a backup. */
    public static final String NAME = "store";

    private static final byte[] HEADER = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

    /** Returns the directory below the data of {@code up}, or below a backup. It may be missing. */
    public static StoreFiles in(final Path parent)
    {
        return new StoreFiles(parent.resolve(NAME));
    }

    /** Returns the files without those that SQLite keeps beside a database. Opens none of them. */
    List<Path> files() throws IOException
    {
        try (Stream<Path> entries = Files.isDirectory(dir) ? Files.list(dir) : Stream.empty())
        {
            return entries.filter(Files::isRegularFile)
                .filter((file) -> !file.getFileName().toString().matches(".*-(wal|shm|journal)")).sorted().toList();
        }
    }

    /**
     * Returns the databases. Do not call this while the process has a connection to one of them: closing a file
     * releases all locks that the process has on the file.
     */
    public List<Path> databases() throws IOException
    {
        final List<Path> databases = new ArrayList<>();
        for (final Path file : files())
        {
            try (InputStream stream = Files.newInputStream(file))
            {
                if (Arrays.equals(HEADER, stream.readNBytes(HEADER.length)))
                {
                    databases.add(file);
                }
            }
        }
        return databases;
    }

    /** Returns the space that a copy of the databases needs at most. */
    long bytes() throws IOException
    {
        return files().stream().mapToLong((file) -> file.toFile().length() + new File(file + "-wal").length()).sum();
    }
}
