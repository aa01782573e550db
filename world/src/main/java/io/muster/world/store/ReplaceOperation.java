package io.muster.world.store;

import io.muster.codecs.RefusalCode;

import java.util.Arrays;
import java.util.List;

/** Replaces the contents of one entry of a list. */
final class ReplaceOperation extends ListWrite
{
    private final long number;
    private final byte[] contents;

    ReplaceOperation(final ListKey list, final long number, final byte[] contents)
    {
        super(list);
        this.number = number;
        this.contents = contents;
    }

    @Override
    OwnerQuery query()
    {
        return OwnerQuery.of(new ListQuery(name, List.of(), ListRange.after(number - 1, 1)));
    }

    @Override
    ListChanges apply(final ListRows list)
    {
        final ListEntry old = list.entries.get(number);
        if (old == null || old.expiresMs() <= nowMs || contents.length > ListEntry.BYTES_MAX)
        {
            result = ListOutcome.refused(
                contents.length > ListEntry.BYTES_MAX ? RefusalCode.DOCUMENT_TOO_LARGE : RefusalCode.DOCUMENT_UNKNOWN);
            return null;
        }
        final ListEntry entry = new ListEntry(number, old.id(), old.timeMs(), old.expiresMs(), contents);
        result = new ListOutcome(RefusalCode.NONE, List.of(entry), !Arrays.equals(old.contents(), contents));
        return result.isChanged() ? new ListChanges(name, list.head, List.of(entry)) : null;
    }

    @Override
    int bytes()
    {
        return contents.length;
    }
}
