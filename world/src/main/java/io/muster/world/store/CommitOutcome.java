package io.muster.world.store;

import io.muster.codecs.RefusalCode;

/**
 * The result of a {@link Commit}.
 *
 * @param code    NONE; VERSION_CONFLICT if something has changed; DOCUMENT_IN_PLAY; STORE_AWAY, after which the commit
 *                may or may not be stored; or a refusal of the changes.
 * @param earlier the contents of the receipt if the list had it already, in which case nothing has changed; or null.
 * @param entry   the last entry of the ledger.
 * @param isHeld  true if a seat has loaded the owner, or if that is not known.
 * @param isWatched true if the commit has changed a collection that the present seat has loaded read-only.
 * @param version of the documents that the commit has stored, or 0.
 */
public record CommitOutcome(
    RefusalCode code, byte[] earlier, long entry, boolean isHeld, boolean isWatched, long version)
{
    public static CommitOutcome refused(final RefusalCode code)
    {
        return new CommitOutcome(code, null, 0, true, false, 0);
    }
}
