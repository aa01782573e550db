package io.muster.master.engine.directory;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.mailbox.Mailboxes;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class DirectoryBytesTest
{
    private static final int COUNT_MAX = 200_000;
    private static final int INSTANCES = Boolean.getBoolean("broad") ? COUNT_MAX : COUNT_MAX / 2;

    private final Directories directories = new Directories(EngineSettings.DEFAULT
        .with(ClusterSetting.NODES_MAX, 4)
        .with(ClusterSetting.USERS_MAX, COUNT_MAX)
        .with(ClusterSetting.INSTANCES_MAX, COUNT_MAX)
        .with(ClusterSetting.OUTBOX_BYTES_MAX, 64 * 1024));
    private final Node node = directories.nodes().open(1, 1, new Registration(
        99, "localhost:1", "localhost:2", new RolePart.GamePart(List.of())), 0);

    @Test
    void shouldTakeNoMoreMemoryForAUserThanPlanned()
    {
        final UserDirectory users = directories.users();
        final UnsafeBuffer name = new UnsafeBuffer(0, 0);
        for (int i = 1; i <= COUNT_MAX; i++)
        {
            name.wrap(("a name that is rather long " + i).getBytes(StandardCharsets.UTF_8));
            final int user = users.open(i, name, i);
            users.setNameKey(user, i * 0x9E37_79B9_7F4A_7C15L, i);
            users.setAccount(user, i * 0x9E37_79B9_7F4A_7C15L >>> 11, 0);
            users.attach(user, node, i);
            users.seat(user, i, 0); // In an instance of its own, for the highest number of groups.
            expect(users.table(), i);
        }
    }

    @Test
    void shouldTakeNoMoreMemoryForAnInstanceThanPlanned()
    {
        final long[] values = new long[AttributeDirectory.ATTRIBUTES_MAX];
        for (int i = 1; i <= INSTANCES; i++)
        {
            final int instance = directories.instances().open(node, i, GameOffer.SEATS_MAX, i);
            for (int attribute = 0; attribute < values.length; attribute++)
            {
                values[attribute] = i * (0x9E37_79B9_7F4A_7C15L + 2L * attribute); // In random order.
            }
            directories.instances().describe(instance, 0xFF, values, i % 2 == 0 ? -1L : 0);
            for (int seat = 0; seat < i * 31 % 64; seat++)
            {
                directories.instances().takeSeat(instance);
            }
            expect(directories.instances().table(), i);
        }
    }

    @Test
    void shouldTakeNoMoreMemoryForAMailboxRecordThanPlanned()
    {
        final Tables tables = new Tables(EngineSettings.DEFAULT.values());
        final Mailboxes mailboxes = new Mailboxes(tables);
        final MailboxMessage message = new MailboxMessage();
        for (int i = 1; i <= COUNT_MAX; i++)
        {
            message.set(i, i, MailboxMessage.ORDERED, 64);
            mailboxes.add(i, message);
            expect(tables.get(0), i);
        }
    }

    /** Checks the memory once a partly used chunk no longer matters. */
    private static void expect(final Table table, final int count)
    {
        if (count >= COUNT_MAX / 2 && count % 1_000 == 0)
        {
            assertTrue(table.bytes() / count <= table.definition().recordBytesAt(FeatureLevel.NEWEST),
                count + " take " + table.bytes() + " bytes");
        }
    }
}
