package io.muster.failover.simulation.scan;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindRecordsEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RecordsReader;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.master.engine.Engine;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Queries the records of one engine. */
public final class EngineScan
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int PAGE = 100;
    private static final long USERS = Keyword.of("users");
    private static final long INSTANCES = Keyword.of("instances");
    private static final long OPEN_TYPE = Keyword.of("open-type");
    private static final long RUNNING = Keyword.of("running");
    private static final long OPERATIONS = Keyword.of("operations");
    private static final long[] OPERATION_COLUMNS =
        columns("id", "kind", "target", "state", "part-of", "cancelled", "ended-ms");
    private static final long[] USER_COLUMNS = columns("id", "name", "node", "instance", "seat");
    private static final long[] INSTANCE_COLUMNS =
        columns("id", "node", "seats-taken", "seats-max", "state", "attributes", "tags");

    private final ExpandableArrayBuffer query = new ExpandableArrayBuffer();
    private final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RecordsFoundDecoder found = new RecordsFoundDecoder();
    private final RecordsReader records = new RecordsReader();
    private final Engine engine;
    private long table;
    private long[] columns;
    private long orderBy;
    private boolean hasMore;
    private long epoch;
    private long queryHash;
    private long afterValue;
    private long afterKey;

    /** A user, as a query returns it. */
    public record UserRow(long id, String name, int nodeId, long instanceId, int seat)
    {
    }

    /** An instance, as a query returns it. */
    public record InstanceRow(
        long id,
        int nodeId,
        int seatsTaken,
        int seatsMax,
        boolean isRunning,
        Map<Long, Long> attributes,
        TreeSet<Long> tags)
    {
    }

    public EngineScan(final Engine engine)
    {
        this.engine = engine;
    }

    /** Returns all users, in the order of the table. */
    public List<UserRow> users()
    {
        return users(0, 0, "");
    }

    /** Returns the users with a value in a field. */
    public List<UserRow> users(final String field, final long value)
    {
        return users(Keyword.of(field), value, "");
    }

    /** Returns the users with a name. */
    public List<UserRow> usersNamed(final String name)
    {
        return users(Keyword.of("name"), 0, name);
    }

    private List<UserRow> users(final long field, final long value, final String text)
    {
        final List<UserRow> rows = new ArrayList<>();
        begin(USERS, USER_COLUMNS);
        while (nextPage(field, value, text))
        {
            while (records.next())
            {
                rows.add(new UserRow(records.number(0), records.text(1), (int)records.number(2), records.number(3),
                    (int)records.number(4)));
            }
        }
        return rows;
    }

    /** Returns all instances, in the order of the table. */
    public List<InstanceRow> instances()
    {
        return instances(0, 0);
    }

    /** Returns the instances with a value in a field. */
    public List<InstanceRow> instances(final String field, final long value)
    {
        return instances(Keyword.of(field), value);
    }

    private List<InstanceRow> instances(final long field, final long value)
    {
        final List<InstanceRow> rows = new ArrayList<>();
        begin(INSTANCES, INSTANCE_COLUMNS);
        while (nextPage(field, value, ""))
        {
            while (records.next())
            {
                rows.add(instance());
            }
        }
        return rows;
    }

    private InstanceRow instance()
    {
        final Map<Long, Long> attributes = new TreeMap<>();
        final TreeSet<Long> tags = new TreeSet<>();
        for (int i = 0; i < records.size(5); i++)
        {
            attributes.put(records.attributeName(5, i), records.attributeValue(5, i));
        }
        for (int i = 0; i < records.size(6); i++)
        {
            tags.add(records.tag(6, i));
        }
        return new InstanceRow(records.number(0), (int)records.number(1), (int)records.number(2),
            (int)records.number(3), records.number(4) == RUNNING, attributes, tags);
    }

    /** Returns all operations, in the order of the table. */
    public List<OperationRow> operations()
    {
        final List<OperationRow> rows = new ArrayList<>();
        begin(OPERATIONS, OPERATION_COLUMNS);
        while (nextPage(0, 0, ""))
        {
            while (records.next())
            {
                rows.add(new OperationRow(records.number(0), Keyword.text(records.number(1)), records.text(2),
                    Keyword.text(records.number(3)), records.number(4), records.number(5) == 1, records.number(6)));
            }
        }
        return rows;
    }

    /** Returns the oldest running instances of a game type that have a free seat, at most a hundred. */
    public List<Long> open(final byte[] gameType)
    {
        final List<Long> ids = new ArrayList<>();
        begin(INSTANCES, INSTANCE_COLUMNS[0]);
        orderBy = OPEN_TYPE;
        nextPage(OPEN_TYPE, 0, new String(gameType, StandardCharsets.US_ASCII).trim());
        while (records.next())
        {
            ids.add(records.number(0));
        }
        return ids;
    }

    private void begin(final long newTable, final long... newColumns)
    {
        table = newTable;
        columns = newColumns;
        orderBy = 0;
        hasMore = true;
        epoch = 0;
        queryHash = 0;
        afterValue = 0;
        afterKey = 0;
    }

    /** Queries the next page. @return false if there was none. */
    private boolean nextPage(final long field, final long value, final String text)
    {
        if (!hasMore)
        {
            return false;
        }
        final int length = encode(field, value, text);
        engine.query(query, 0, length, 0, result);
        if (header.wrap(result, 0).templateId() != RecordsFoundDecoder.TEMPLATE_ID)
        {
            throw new InvariantViolation("IndexesMatchModel", "a query for " + Keyword.text(table) + " was refused");
        }
        records.wrap(found.wrapAndApplyHeader(result, 0, header));
        hasMore = found.hasMore() == BooleanType.TRUE;
        epoch = found.epoch();
        queryHash = found.queryHash();
        afterValue = found.afterValue();
        afterKey = found.afterKey();
        return true;
    }

    private int encode(final long field, final long value, final String text)
    {
        final FindRecordsEncoder find = new FindRecordsEncoder()
            .wrapAndApplyHeader(query, 0, new MessageHeaderEncoder())
            .queryId(1)
            .position(0)
            .table(table)
            .orderBy(orderBy)
            .epoch(epoch)
            .queryHash(queryHash)
            .afterValue(afterValue)
            .afterKey(afterKey)
            .nodeId(0)
            .putGameType(new byte[FindRecordsEncoder.gameTypeLength()], 0)
            .recordsMax((short)PAGE)
            .isExplained(BooleanType.FALSE);
        final FindRecordsEncoder.ConditionsEncoder conditions = find.conditionsCount(field == 0 ? 0 : 1);
        if (field != 0)
        {
            conditions.next().field(field).low(value).high(value)
                .test(text.isEmpty() ? ConditionTest.EQUAL : ConditionTest.TEXT);
        }
        final FindRecordsEncoder.ColumnsEncoder names = find.columnsCount(columns.length);
        LongStream.of(columns).forEach((column) -> names.next().column(column));
        find.text(text);
        return HEADER_BYTES + find.encodedLength();
    }

    private static long[] columns(final String... names)
    {
        return Stream.of(names).mapToLong(Keyword::of).toArray();
    }
}
