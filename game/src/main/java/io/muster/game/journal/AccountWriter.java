package io.muster.game.journal;

import io.muster.codecs.GameDocumentChangedEncoder;
import io.muster.codecs.GameDocumentLoadedEncoder;
import io.muster.codecs.GameLoadedEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.game.Account;
import io.muster.game.DocumentChange;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.runner.DocumentChanges;
import io.muster.node.capture.CaptureRing;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the loaded accounts of all games of one worker to the journal: a GameLoaded, and a GameDocumentLoaded for each
 * document.
 * <p>
 * Calls and states refer to a load by its id, because an account may have a megabyte. A replay that starts in the
 * middle of an instance has missed the loads of the seated players. So the loads are written again between the states,
 * one seat after the other and at a limited rate.
 * <p>
 * A change of a read-only document gives the load a new id. A repeated load ends with the changes since the join, so
 * a state always refers to the account as the game had it at that time.
 */
final class AccountWriter
{
    /** The load id of an account without balances and documents, which needs no records. */
    static final long EMPTY = 0;

    /** The load id of an account that does not fit into the capture's ring. */
    static final long TOO_LARGE = -1;

    /** Bytes of repeated loads for each captured state, on average. */
    static final int REPEAT_BYTES_PER_STATE = 16 * 1024;

    /** Minimum number of states from one round of repeated loads to the next. */
    static final int STATES_PER_ROUND_MIN = 10;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final GameLoadedEncoder loaded = new GameLoadedEncoder();
    private final GameDocumentLoadedEncoder documentLoaded = new GameDocumentLoadedEncoder();
    private final CaptureRing capture;

    AccountWriter(final CaptureRing capture)
    {
        this.capture = capture;
    }

    /**
     * Writes the account of a player who asks for a seat, and sets the load id of that seat.
     *
     * @param changes those of read-only documents, if the player has the seat already.
     */
    void load(final JournalCursor cursor, final int seat, final Account account, final List<DocumentChange> changes)
    {
        if (account.balances().isEmpty() && account.documents().isEmpty() && changes.isEmpty())
        {
            cursor.setLoadId(seat, EMPTY);
        }
        else if (!fits(account, changes))
        {
            cursor.setLoadId(seat, TOO_LARGE);
        }
        else
        {
            capture.beginBatch();
            cursor.setLoadId(seat, cursor.step + 1);
            write(cursor, seat, account, changes);
        }
    }

    /** Writes the call documentChanged, and sets the load id of its seat. */
    void documentChanged(final JournalCursor cursor, final int seat, final DocumentChange change)
    {
        final DirectBuffer contents = MessageConverter.contentsOf(change);
        final long loadId = cursor.loadId(seat);
        final int index = cursor.claim(capture, GameDocumentChangedEncoder.BLOCK_LENGTH + variableBytesOf(change));
        if (index > 0)
        {
            new GameDocumentChangedEncoder().wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick).loadId(loadId)
                .collection(Keyword.of(change.collection())).version(change.version()).seat((short)seat)
                .name(change.name()).putContents(contents, 0, contents.capacity());
            capture.commit();
        }
        cursor.setLoadId(seat, loadId == TOO_LARGE ? TOO_LARGE : cursor.step);
    }

    /** Writes those loads again whose turn it is. To be called before each state. */
    void repeat(final JournalCursor cursor, final Stage stage)
    {
        cursor.statesInRound++;
        if (cursor.repeatSeat >= cursor.seatsMax && cursor.statesInRound >= STATES_PER_ROUND_MIN)
        {
            cursor.repeatSeat = 0;
            cursor.statesInRound = 0;
        }
        cursor.repeatDebtBytes = Math.max(0, cursor.repeatDebtBytes - REPEAT_BYTES_PER_STATE);
        while (cursor.repeatSeat < cursor.seatsMax && cursor.repeatDebtBytes < REPEAT_BYTES_PER_STATE)
        {
            final int seat = cursor.repeatSeat++;
            final Player player = stage.player(seat);
            if (player != null && cursor.loadId(seat) > 0)
            {
                final List<DocumentChange> changes = DocumentChanges.between(player.account(), stage.account(seat));
                if (fits(player.account(), changes))
                {
                    write(cursor.forUser(player.userId()), seat, player.account(), changes);
                }
                cursor.repeatDebtBytes += bytesOf(player.account(), changes);
            }
        }
    }

    /** A load may take half of a small ring. A longer one would displace the steps of other instances. */
    private boolean fits(final Account account, final List<DocumentChange> changes)
    {
        final int bytesMax = capture.messageBytesMax() - MessageHeaderEncoder.ENCODED_LENGTH;
        return bytesOf(account, changes) <= 2L * bytesMax && balanceBytesOf(account) <= bytesMax &&
            documentsOf(account, changes).allMatch((document) -> bytesOf(document) <= bytesMax);
    }

    private void write(
        final JournalCursor cursor, final int seat, final Account account, final List<DocumentChange> changes)
    {
        final int index = cursor.claim(capture, balanceBytesOf(account));
        if (index > 0)
        {
            final GameLoadedEncoder.BalancesEncoder balances = loaded
                .wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .loadId(cursor.loadId(seat)).accountId(account.id())
                .documentCount(account.documents().size() + changes.size()).seat((short)seat)
                .balancesCount(account.balances().size());
            account.balances().forEach((asset, amount) -> balances.next().amount(amount).asset(asset));
            capture.commit();
        }
        account.documents().forEach((document) -> write(cursor, DocumentChange.of(document), false));
        changes.forEach((change) -> write(cursor, change, true));
    }

    private void write(final JournalCursor cursor, final DocumentChange document, final boolean isChange)
    {
        final DirectBuffer contents = MessageConverter.contentsOf(document);
        final int index = cursor.claim(capture, bytesOf(document));
        if (index > 0)
        {
            documentLoaded.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .collection(Keyword.of(document.collection())).version(document.version())
                .isChange(MessageConverter.flag(isChange))
                .name(document.name()).putContents(contents, 0, contents.capacity());
            capture.commit();
        }
    }

    private static long bytesOf(final Account account, final List<DocumentChange> changes)
    {
        return balanceBytesOf(account) + documentsOf(account, changes).mapToLong(AccountWriter::bytesOf).sum();
    }

    private static Stream<DocumentChange> documentsOf(final Account account, final List<DocumentChange> changes)
    {
        return Stream.concat(account.documents().stream().map(DocumentChange::of), changes.stream());
    }

    private static int balanceBytesOf(final Account account)
    {
        return GameLoadedEncoder.BLOCK_LENGTH + GameLoadedEncoder.BalancesEncoder.sbeHeaderSize() +
            MessageConverter.balanceBytes(account.balances());
    }

    private static int bytesOf(final DocumentChange document)
    {
        return GameDocumentLoadedEncoder.BLOCK_LENGTH + variableBytesOf(document);
    }

    /** Both messages with a document end with the same two fields. */
    private static int variableBytesOf(final DocumentChange document)
    {
        return GameDocumentLoadedEncoder.nameHeaderLength() + document.name().getBytes(StandardCharsets.UTF_8).length +
            GameDocumentLoadedEncoder.contentsHeaderLength() + MessageConverter.contentsOf(document).capacity();
    }
}
