package io.muster.world.store;

import io.muster.codecs.world.SlotTable;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.SqlDatabase;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Copies the SQLite files of a cluster while its world nodes run. No transaction spans two owners, so the files need
 * not be of the same instant. They must only agree on the home of each slot.
 */
public final class SqliteBackup
{
    private static final int ATTEMPTS_MAX = 3;

    private SqliteBackup()
    {
    }

    /** Takes the arguments of {@link #copy}; an empty one stands for a database that is not SQLite. */
    public static void main(final String[] args)
    {
        try
        {
            copy(args[0].isEmpty() ? null : Path.of(args[0]), args[1].isEmpty() ? null : Path.of(args[1]),
                Path.of(args[2]));
        }
        catch (final CodedException ex)
        {
            System.err.println(ex.report());
            System.exit(ex.error().exitStatus());
        }
    }

    /**
     * Copies all shards and then the accounts into a directory, each under its own name. In this order every owner in
     * the copy has its account.
     *
     * @param storeFile    the first shard, or null.
     * @param accountsFile or null.
     * @throws CodedException STORE_AWAY if a file cannot be read or written, or if slots keep moving.
     */
    public static void copy(final Path storeFile, final Path accountsFile, final Path directory)
    {
        try
        {
            Files.createDirectories(directory);
            for (int attempt = 1; storeFile != null && !copyShards(storeFile, directory); attempt++)
            {
                if (attempt == ATTEMPTS_MAX)
                {
                    throw ErrorCode.STORE_AWAY.exception("slots are moving; repeat the backup after add-shard");
                }
            }
            if (accountsFile != null)
            {
                copyFile(accountsFile, directory).close();
            }
        }
        catch (final IOException | DatabaseException ex)
        {
            throw ErrorCode.STORE_AWAY.exception("cannot copy the store to " + directory + ": " + ex.getMessage(), ex);
        }
    }

    /** Returns true if each slot has exactly one home in the copies, or is between two shards. */
    private static boolean copyShards(final Path first, final Path directory) throws IOException
    {
        final List<List<SlotRow>> slots = new ArrayList<>();
        final List<ShardRow> shards;
        try (SqlDatabase copy = copyFile(first, directory))
        {
            shards = copy.read(ShardRow::readAll);
            slots.add(copy.read(SlotRow::readAll));
        }
        for (final ShardRow shard : shards)
        {
            try (SqlDatabase copy = copyFile(first.resolveSibling(shard.url().file()), directory))
            {
                slots.add(copy.read(SlotRow::readAll));
            }
        }
        return IntStream.range(0, SlotTable.SLOTS).allMatch((slot) -> hasOneHome(slots, slot));
    }

    /** The shards that have had a slot must form one chain, in which each names the next. */
    private static boolean hasOneHome(final List<List<SlotRow>> slots, final int slot)
    {
        int expected = 0;
        for (int shard = 0; shard < slots.size(); shard++)
        {
            final int next = slots.get(shard).get(slot).shard();
            if (next >= shard)
            {
                if (shard != expected)
                {
                    return false;
                }
                expected = next;
            }
        }
        return expected < slots.size();
    }

    private static SqlDatabase copyFile(final Path file, final Path directory) throws IOException
    {
        final Path target = directory.resolve(file.getFileName());
        if (Files.exists(target) && Files.isSameFile(file, target))
        {
            throw new IOException("the directory is that of the store itself");
        }
        Files.deleteIfExists(target);
        try (SqlDatabase source = new SqlDatabase(DatabaseUrl.ofFile(file), "", 1))
        {
            source.copyTo(target);
        }
        return new SqlDatabase(DatabaseUrl.ofFile(target), "", 1);
    }
}
