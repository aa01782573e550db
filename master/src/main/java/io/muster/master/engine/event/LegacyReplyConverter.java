package io.muster.master.engine.event;

import io.muster.codecs.ReplyKind;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.ReplyFields;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.slab.Slab;

/**
 * Converts user records from snapshots of schema version 0 or 1. They contained the reply to the last request and the
 * latest lost seat as fields. Both become messages in the mailbox.
 */
public final class LegacyReplyConverter
{
    private final MailboxMessage message = new MailboxMessage();
    private final UserDirectory users;
    private final ReplyFields replies;
    private final ReplyWriter writer;
    private final MailboxEvents mailboxes;

    public LegacyReplyConverter(final Directories directories, final MailboxEvents mailboxes)
    {
        users = directories.users();
        replies = users.replies();
        writer = new ReplyWriter(directories);
        this.mailboxes = mailboxes;
    }

    /** Converts all users, in the order of their slots. */
    public void convert()
    {
        final Slab slab = users.table().slab();
        for (int user = slab.next(0); user != Slab.NONE; user = slab.next(user + 1))
        {
            convert(user);
        }
    }

    private void convert(final int user)
    {
        final long replySeq = replies.legacySeq(user);
        final ReplyKind kind = replies.legacyKind(user);
        final MailboxMessage reply = new MailboxMessage();
        reply.set(replySeq, users.requestSeq(user), MailboxMessage.ORDERED, 0);
        switch (kind)
        {
            case SEATED -> writer.seatGranted(reply, replies.legacyInstanceId(user), replies.legacyType(user),
                replies.legacySeat(user), replies.legacySeatsMax(user));
            case LEFT -> writer.seatClosed(reply, replies.legacyInstanceId(user), SeatReason.LEFT);
            case REFUSED -> writer.refused(reply, replies.legacyCode(user));
            default ->
            {
            }
        }
        final long lostSeq = replies.legacyFactSeq(user);
        if (lostSeq != 0)
        {
            message.set(lostSeq, 0, MailboxMessage.ORDERED, 0);
            writer.seatClosed(message, replies.legacyFactInstanceId(user), replies.legacyFactReason(user));
        }
        replies.clearLegacy(user);
        replies.setSeatRequest(user, users.isPending(user) ? users.requestSeq(user) : 0);
        restore(user, lostSeq != 0 && lostSeq < replySeq ? message : null);
        restore(user, kind != ReplyKind.NONE ? reply : null);
        restore(user, lostSeq > replySeq ? message : null);
    }

    private void restore(final int user, final MailboxMessage messageOrNull)
    {
        if (messageOrNull != null)
        {
            mailboxes.restore(user, messageOrNull);
        }
    }
}
