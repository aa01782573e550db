package io.muster.game.journal;

import io.muster.codecs.GameDocumentLoadedEncoder;
import io.muster.codecs.GameLoadedEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.game.Account;
import io.muster.game.Document;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.node.capture.CaptureRing;

import java.nio.charset.StandardCharsets;

/**
 * Writes the loaded accounts of all games of one worker to the journal: a GameLoaded, and a GameDocumentLoaded for each
 * document.
 * <p>
 * Calls and states refer to a load by its id, because an account may have a megabyte. A replay that starts in the
 * middle of an instance has missed the loads of the seated players. So the loads are written again between the states,
 * one seat after the other and at a limited rate.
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

    /** Writes the account of a player who asks for a seat, and sets the load id of that seat. */
    void load(final JournalCursor cursor, final int seat, final Account account)
    {
        if (account.balances().isEmpty() && account.documents().isEmpty())
        {
            cursor.setLoadId(seat, EMPTY);
        }
        else if (!fits(account))
        {
            cursor.setLoadId(seat, TOO_LARGE);
        }
        else
        {
            capture.beginBatch();
            cursor.setLoadId(seat, cursor.step + 1);
            write(cursor, seat, account);
        }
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
                write(cursor.forUser(player.userId()), seat, player.account());
                cursor.repeatDebtBytes += bytesOf(player.account());
            }
        }
    }

    /** A load may take half of a small ring. A longer one would displace the steps of other instances. */
    private boolean fits(final Account account)
    {
        final int bytesMax = capture.messageBytesMax() - MessageHeaderEncoder.ENCODED_LENGTH;
        return bytesOf(account) <= 2L * bytesMax && balanceBytesOf(account) <= bytesMax &&
            account.documents().stream().allMatch((document) -> bytesOf(document) <= bytesMax);
    }

    private void write(final JournalCursor cursor, final int seat, final Account account)
    {
        final int index = cursor.claim(capture, balanceBytesOf(account));
        if (index > 0)
        {
            final GameLoadedEncoder.BalancesEncoder balances = loaded
                .wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .loadId(cursor.loadId(seat)).accountId(account.id())
                .documentCount(account.documents().size()).seat((short)seat)
                .balancesCount(account.balances().size());
            account.balances().forEach((asset, amount) -> balances.next().amount(amount).asset(asset));
            capture.commit();
        }
        account.documents().forEach((document) -> write(cursor, document));
    }

    private void write(final JournalCursor cursor, final Document document)
    {
        final int index = cursor.claim(capture, bytesOf(document));
        if (index > 0)
        {
            documentLoaded.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .collection(Keyword.of(document.collection())).version(document.version())
                .name(document.name())
                .putContents(document.contents(), 0, document.contents().capacity());
            capture.commit();
        }
    }

    private static long bytesOf(final Account account)
    {
        return balanceBytesOf(account) + account.documents().stream().mapToLong(AccountWriter::bytesOf).sum();
    }

    private static int balanceBytesOf(final Account account)
    {
        return GameLoadedEncoder.BLOCK_LENGTH + GameLoadedEncoder.BalancesEncoder.sbeHeaderSize() +
            MessageConverter.balanceBytes(account.balances());
    }

    private static int bytesOf(final Document document)
    {
        return GameDocumentLoadedEncoder.BLOCK_LENGTH +
            GameDocumentLoadedEncoder.nameHeaderLength() + document.name().getBytes(StandardCharsets.UTF_8).length +
            GameDocumentLoadedEncoder.contentsHeaderLength() + document.contents().capacity();
    }
}
