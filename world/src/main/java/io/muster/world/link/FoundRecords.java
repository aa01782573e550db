package io.muster.world.link;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RecordsReader;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * A page of a {@link RecordSearch}.
 *
 * @param records each has a property for each column. A keyword is its text. Attributes and tags are left out.
 * @param next    null after the last page. Otherwise there may be more records, even if this page is short or empty.
 */
public record FoundRecords(List<ObjectNode> records, NextPage next)
{
    /** The place at which a search continues. */
    public record NextPage(long epoch, long queryHash, long value, long key)
    {
    }

    static FoundRecords of(final DirectBuffer frame)
    {
        final RecordsFoundDecoder found =
            new RecordsFoundDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
        final RecordsReader reader = new RecordsReader().wrap(found);
        final List<ObjectNode> records = new ArrayList<>();
        while (reader.next())
        {
            records.add(recordOf(reader));
        }
        return new FoundRecords(records, found.hasMore() != BooleanType.TRUE ? null :
            new NextPage(found.epoch(), found.queryHash(), found.afterValue(), found.afterKey()));
    }

    private static ObjectNode recordOf(final RecordsReader reader)
    {
        final ObjectNode record = JsonNodeFactory.instance.objectNode();
        for (int column = 0; column < reader.columns(); column++)
        {
            switch (reader.kind(column))
            {
                case NUMBER -> record.put(reader.name(column), reader.number(column));
                case KEYWORD -> record.put(reader.name(column), Keyword.text(reader.number(column)));
                case FLAG -> record.put(reader.name(column), reader.number(column) != 0);
                case TEXT -> record.put(reader.name(column), reader.text(column));
                default ->
                {
                    // Only instances have attributes and tags, and FindRooms reads them.
                }
            }
        }
        return record;
    }
}
