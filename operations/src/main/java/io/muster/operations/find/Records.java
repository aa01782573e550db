package io.muster.operations.find;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds records of a master's tables, and returns them as the JSON objects of {@code muster find}. */
public final class Records
{
    private final UnaryOperator<byte[]> replica;

    /** @param replica returns the encoded reply to an encoded query, as {@link Replicas} does. */
    public Records(final UnaryOperator<byte[]> replica)
    {
        this.replica = replica;
    }

    /**
     * Returns the first records that match.
     *
     * @param table a table of the master, such as users.
     * @param where conditions in the format of {@code muster find}.
     * @param order the field to sort by, or null.
     * @throws CodedException OPTION_INVALID, QUERY_REFUSED.
     */
    public List<ObjectNode> find(final String table, final String where, final String order, final int limit)
    {
        return new RecordFinder(replica).find(new RecordQuery(table, where, order, false), limit).rows();
    }

    /** Returns all records that match. */
    public List<ObjectNode> all(final String table, final String where)
    {
        return find(table, where, null, Integer.MAX_VALUE);
    }

    /** Returns the first of {@link #users}. */
    public Optional<ObjectNode> user(final String idOrName)
    {
        return users(idOrName).stream().findFirst();
    }

    /** Returns the user that has an {@link IdOrName} as its id, and then the user that has it as its name. */
    List<ObjectNode> users(final String idOrName)
    {
        final IdOrName given = IdOrName.of(idOrName);
        final List<ObjectNode> users = new ArrayList<>();
        if (given.mayBeId())
        {
            byId("users", given.id()).ifPresent(users::add);
        }
        if (given.mayBeName())
        {
            users.addAll(find("users", "name=\"" + given.text() + '"', null, 1));
        }

        return users;
    }

    /** Returns a record by id. */
    public Optional<ObjectNode> byId(final String table, final long id)
    {
        return find(table, "id=" + id, null, 1).stream().findFirst();
    }
}
