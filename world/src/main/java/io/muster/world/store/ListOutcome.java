package io.muster.world.store;

import io.muster.codecs.RefusalCode;

import java.util.List;

/**
 * The result of a change of a list.
 *
 * @param code      NONE if the change is stored. After STORE_AWAY the change may or may not be stored, and the caller
 *                  repeats it. Every other code is final.
 * @param entries   the entries that the call has named, as they are stored.
 * @param isChanged false if the call has found nothing to change, as a repeat does.
 */
public record ListOutcome(RefusalCode code, List<ListEntry> entries, boolean isChanged)
{
    public static ListOutcome refused(final RefusalCode code)
    {
        return new ListOutcome(code, List.of(), false);
    }
}
