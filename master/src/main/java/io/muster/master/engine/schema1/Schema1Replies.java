package io.muster.master.engine.schema1;

import io.muster.codecs.MailboxRecordDecoder;
import io.muster.codecs.ReplyKind;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.ReplyFields;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.event.MailboxEvents;
import io.muster.master.engine.event.ReplyWriter;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Converts user records from snapshots of schema version 0 or 1. They contained the reply to the last request and the
 * latest lost seat as fields. Both become messages in the mailbox.
 */
final class Schema1Replies
{
    private final MailboxMessage message = new MailboxMessage();
    private final UserDirectory users;
    private final ReplyFields replies;
    private final ReplyWriter writer;
    private final MailboxEvents mailboxes;
    private final Table mailboxTable;

    Schema1Replies(final Directories directories, final MailboxEvents mailboxes)
    {
        users = directories.users();
        replies = users.replies();
        writer = new ReplyWriter(directories);
        this.mailboxes = mailboxes;
        mailboxTable = directories.tables().get(directories.tables().indexOf(MailboxRecordDecoder.TEMPLATE_ID));
    }

    /** Converts all users, in the order of their slots. */
    void convert()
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

    /**
     * Stores all messages anew, in one way. Each user keeps the reply to its last request and a seat lost after it: a
     * snapshot of schema 1 and a replay both have these. Mailboxes are emptied first, so that the slots are equal too.
     */
    void rebuild()
    {
        final List<KeptMessage> kept = new ArrayList<>();
        final Slab slab = users.table().slab();
        for (int user = slab.next(0); user != Slab.NONE; user = slab.next(user + 1))
        {
            takeMessages(user, kept);
            replies.clearLegacy(user);
            replies.setSeatRequest(user, users.isPending(user) ? users.requestSeq(user) : 0);
            replies.setCreatesUntilMs(user, 0);
            slab.put(user, UserFields.REPLY_REQUEST, 0);
        }
        mailboxTable.restoreNextId(1);
        for (final KeptMessage it : kept)
        {
            message.set(it.eventSeq, it.requestSeq, it.topic, it.bytes.length);
            message.buffer().putBytes(0, it.bytes);
            mailboxes.restore(it.user, message);
        }
    }

    private void takeMessages(final int user, final List<KeptMessage> kept)
    {
        final int before = kept.size();
        mailboxes.takeAll(user, (it) ->
        {
            if (kept.size() > before || it.requestSeq() == users.requestSeq(user))
            {
                final byte[] bytes = Arrays.copyOf(it.buffer().byteArray(), it.length());
                kept.add(new KeptMessage(user, it.eventSeq(), it.requestSeq(), it.topic(), bytes));
            }
        });
    }

    private record KeptMessage(int user, long eventSeq, long requestSeq, int topic, byte[] bytes)
    {
    }
}
