package io.muster.benchmarks.store;

import io.muster.codecs.world.NameKey;
import io.muster.codecs.world.SlotTable;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;

/**
 * Fills the empty SQLite databases of stopped world nodes with accounts, which are numbered from 0. Each account has a
 * name, a device credential, coins with their ledger entry, and a profile. The first accounts also have saves.
 */
final class BulkAccounts
{
    static final long COINS = 100;
    static final String PROFILE = "profile";
    static final int PROFILE_BYTES = 256;

    private static final int WITH_SAVES_MAX = 1_000;
    private static final int SAVES = 4;
    private static final int SAVE_BYTES = (JoinGame.LOADED_BYTES - PROFILE_BYTES) / SAVES;
    /** Makes the ids as long as random ids. */
    private static final long FIRST_ID = 1L << 52;
    private static final int BATCH_ROWS = 1_000;

    private final int count;

    BulkAccounts(final int count)
    {
        this.count = count;
    }

    int count()
    {
        return count;
    }

    /** Returns the number of accounts whose documents add up to {@link JoinGame#LOADED_BYTES}. */
    int withSaves()
    {
        return Math.min(count, WITH_SAVES_MAX);
    }

    static byte[] deviceSecretOf(final int number)
    {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(number).array();
    }

    void fill(final Path folder, final ProgressLine progress)
    {
        try (Connection accounts = connect(folder.resolve("accounts.db"));
            Connection store = connect(folder.resolve("store.db")))
        {
            insertRows(accounts, store, progress);
            progress.begin("filling the store");
            insertPossessions(store);
            accounts.commit();
            store.commit();
        }
        catch (final SQLException | NoSuchAlgorithmException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("cannot fill the databases: " + ex.getMessage(), ex);
        }
    }

    /** A world node turns the write-ahead log on again at its start. */
    private static Connection connect(final Path file) throws SQLException
    {
        final Connection connection =
            DriverManager.getConnection("jdbc:sqlite:" + file + "?journal_mode=OFF&cache_size=-262144");
        connection.setAutoCommit(false);
        return connection;
    }

    private void insertRows(final Connection accounts, final Connection store, final ProgressLine progress)
        throws SQLException, NoSuchAlgorithmException
    {
        final MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        final long nowMs = System.currentTimeMillis();
        try (PreparedStatement account = accounts.prepareStatement("INSERT INTO accounts (id, name, name_high, " +
            "name_low, password, created_ms, created_call) VALUES (?, ?, ?, ?, '', " + nowMs + ", 0)");
            PreparedStatement credential = accounts.prepareStatement(
                "INSERT INTO account_credentials VALUES (?, 1, 'DEVICE', '', ?, " + nowMs + ")");
            PreparedStatement owner = store.prepareStatement("INSERT INTO store_owners " +
                "(owner, slot, version, entries, documents, bytes, balances) VALUES (?, ?, 1, 1, ?, ?, 1)"))
        {
            for (int number = 0; number < count; number++)
            {
                final long id = FIRST_ID + number;
                final String name = "player" + number;
                final NameKey key = NameKey.ofFolded(name);
                final int saves = number < withSaves() ? SAVES : 0;
                PlainWrites.bind(account, id, name, key.high(), key.low()).addBatch();
                PlainWrites.bind(credential, id, HexFormat.of().formatHex(sha256.digest(deviceSecretOf(number))))
                    .addBatch();
                PlainWrites.bind(owner, id, SlotTable.slotOf(id), 1 + saves, PROFILE_BYTES + saves * SAVE_BYTES)
                    .addBatch();
                if ((count - 1 - number) % BATCH_ROWS == 0)
                {
                    account.executeBatch();
                    credential.executeBatch();
                    owner.executeBatch();
                    progress.update("creating accounts", number + 1, count);
                }
            }
        }
    }

    private void insertPossessions(final Connection store) throws SQLException
    {
        try (Statement statement = store.createStatement())
        {
            statement.execute("INSERT INTO store_balances SELECT owner, 'coins', " + COINS + " FROM store_owners");
            statement.execute("INSERT INTO store_ledger SELECT owner, 1, " + System.currentTimeMillis() +
                ", asset, amount, amount, 'mint', 'bench', 0 FROM store_balances");
            statement.execute(insertDocuments(PROFILE, PROFILE_BYTES, count));
            for (int save = 0; save < SAVES; save++)
            {
                statement.execute(insertDocuments("save" + save, SAVE_BYTES, withSaves()));
            }
        }
    }

    private static String insertDocuments(final String name, final int bytes, final int owners)
    {
        return "INSERT INTO store_documents SELECT owner, '" + JoinGame.COLLECTION + "', '" + name + "', 1, " +
            "randomblob(" + bytes + ") FROM store_owners WHERE owner < " + (FIRST_ID + owners) + " ORDER BY owner";
    }
}
