package io.muster.game.journal;

import io.muster.codecs.GameAskedEncoder;
import io.muster.codecs.GameAwayEncoder;
import io.muster.codecs.GameBackEncoder;
import io.muster.codecs.GameBalanceChangedEncoder;
import io.muster.codecs.GameBegunEncoder;
import io.muster.codecs.GameClockSetEncoder;
import io.muster.codecs.GameDrainingEncoder;
import io.muster.codecs.GameHandOverEncoder;
import io.muster.codecs.GameInputEncoder;
import io.muster.codecs.GameJoinedEncoder;
import io.muster.codecs.GameLeftEncoder;
import io.muster.codecs.GameTerminatedEncoder;
import io.muster.codecs.GameTickedEncoder;
import io.muster.codecs.GameTimerEncoder;
import io.muster.codecs.GameWrittenEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.game.BalanceChange;
import io.muster.game.Destination;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import io.muster.game.old.InstanceRules;
import io.muster.node.capture.CaptureRing;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;

/** Writes the calls of all games of one worker to the journal. The place of a spectator may stand for a seat. */
final class JournalCallWriter
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final GameBegunEncoder begun = new GameBegunEncoder();
    private final GameAskedEncoder joinAttempt = new GameAskedEncoder();
    private final GameJoinedEncoder joined = new GameJoinedEncoder();
    private final GameLeftEncoder left = new GameLeftEncoder();
    private final GameHandOverEncoder handOver = new GameHandOverEncoder();
    private final GameAwayEncoder away = new GameAwayEncoder();
    private final GameBackEncoder back = new GameBackEncoder();
    private final GameInputEncoder input = new GameInputEncoder();
    private final GameWrittenEncoder written = new GameWrittenEncoder();
    private final GameTimerEncoder timer = new GameTimerEncoder();
    private final GameTickedEncoder ticked = new GameTickedEncoder();
    private final GameClockSetEncoder clockSet = new GameClockSetEncoder();
    private final GameDrainingEncoder draining = new GameDrainingEncoder();
    private final GameTerminatedEncoder terminated = new GameTerminatedEncoder();
    private final CaptureRing capture;

    JournalCallWriter(final CaptureRing capture)
    {
        this.capture = capture;
    }

    void init(final JournalCursor cursor, final Stage stage)
    {
        capture.beginBatch();
        final DirectBuffer parameters = stage.parameters().bytes();
        final DirectBuffer key = stage.random().key();
        final int index = cursor.claim(capture, GameBegunEncoder.BLOCK_LENGTH +
            GameBegunEncoder.randomKeyHeaderLength() + key.capacity() +
            GameBegunEncoder.ParameterAttributesEncoder.sbeHeaderSize() +
            cursor.parameterNames.length * GameBegunEncoder.ParameterAttributesEncoder.sbeBlockLength() +
            GameBegunEncoder.parametersHeaderLength() + parameters.capacity());
        if (index > 0)
        {
            final GameBegunEncoder.ParameterAttributesEncoder attributes =
                begun.wrapAndApplyHeader(capture.buffer(), index, header)
                    .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                    .seed(stage.random().state()).tickZeroMs(stage.nowMs())
                    .featureLevel(InstanceRules.recordedOf(stage))
                    .putGameType(cursor.gameType, 0)
                    .seatsMax((short)cursor.seatsMax)
                    .version(cursor.version).loadedChecksum(cursor.loadedChecksum)
                    .matchId(cursor.origin.matchId()).queue(cursor.queue).code(cursor.code).area(cursor.area)
                    .isUnlisted(MessageConverter.flag(cursor.origin.isUnlisted()))
                    .parameterAttributesCount(cursor.parameterNames.length);
            for (int i = 0; i < cursor.parameterNames.length; i++)
            {
                attributes.next().name(cursor.parameterNames[i]).value(
                    cursor.parameterValues[i]).kind(cursor.parameterKinds[i]);
            }
            begun.putParameters(parameters, 0, parameters.capacity()).putRandomKey(key, 0, key.capacity());
            capture.commit();
        }
    }

    void joinAttempt(final JournalCursor cursor, final int seat, final Player player)
    {
        capture.beginBatch();
        final byte[] name = player.name().getBytes(StandardCharsets.UTF_8);
        final DirectBuffer joinData = player.joinData();
        final byte[] ticket = TicketConverter.toJournal(player.ticket());
        final int index = cursor.claim(capture, GameAskedEncoder.BLOCK_LENGTH +
            GameAskedEncoder.nameHeaderLength() + name.length +
            GameAskedEncoder.joinDataHeaderLength() + joinData.capacity() +
            GameAskedEncoder.ticketHeaderLength() + ticket.length);
        if (index > 0)
        {
            joinAttempt.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .seat(cursor.seatOf(seat)).team((short)player.team()).partyId(player.partyId()).userId(player.userId())
                .accountId(player.accountId()).loadId(cursor.loadId(seat)).spectator(cursor.spectatorOf(seat))
                .guildId(player.guild().id()).guildRank((short)player.guild().rank())
                .arrival(MessageConverter.arrivalOf(player))
                .putName(name, 0, name.length)
                .putJoinData(joinData, 0, joinData.capacity())
                .putTicket(ticket, 0, ticket.length);
            capture.commit();
        }
    }

    void join(final JournalCursor cursor, final int seat, final Player player)
    {
        capture.beginBatch();
        cursor.occupy(seat, player);
        final byte[] name = cursor.names[seat];
        final byte[] ticket = cursor.tickets[seat];
        final DirectBuffer joinData = player.joinData();
        final int index = cursor.claim(capture, GameJoinedEncoder.BLOCK_LENGTH +
            GameJoinedEncoder.nameHeaderLength() + name.length +
            GameJoinedEncoder.joinDataHeaderLength() + joinData.capacity() +
            GameJoinedEncoder.ticketHeaderLength() + ticket.length);
        if (index > 0)
        {
            joined.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .userId(player.userId()).seat(cursor.seatOf(seat)).team((short)player.team()).partyId(player.partyId())
                .accountId(player.accountId()).loadId(cursor.loadId(seat)).spectator(cursor.spectatorOf(seat))
                .guildId(player.guild().id()).guildRank((short)player.guild().rank())
                .arrival(MessageConverter.arrivalOf(player))
                .putName(name, 0, name.length)
                .putJoinData(joinData, 0, joinData.capacity())
                .putTicket(ticket, 0, ticket.length);
            capture.commit();
        }
    }

    void leave(final JournalCursor cursor, final int seat, final LeaveReason reason)
    {
        capture.beginBatch();
        final int index = cursor.claim(capture, GameLeftEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            left.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .seat(cursor.seatOf(seat)).spectator(cursor.spectatorOf(seat))
                .reason(MessageConverter.reason(reason));
            capture.commit();
        }
    }

    /** @param code NONE for handOver, and otherwise the code of transferRefused. */
    void handOver(final JournalCursor cursor, final int seat, final Destination destination, final RefusalCode code)
    {
        capture.beginBatch();
        final int index = cursor.claim(capture, GameHandOverEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            handOver.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick).seat((short)seat).code(code)
                .toArea(MessageConverter.keywordOf(destination.area())).toInstanceId(destination.instanceId());
            capture.commit();
        }
    }

    void disconnect(final JournalCursor cursor, final int seat)
    {
        capture.beginBatch();
        final int index = cursor.claim(capture, GameAwayEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            away.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick).seat((short)seat);
            capture.commit();
        }
    }

    void reconnect(final JournalCursor cursor, final int seat)
    {
        capture.beginBatch();
        final int index = cursor.claim(capture, GameBackEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            back.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick).seat((short)seat);
            capture.commit();
        }
    }

    void input(final JournalCursor cursor, final int seat, final DirectBuffer payload, final int offset,
        final int length)
    {
        final int index = cursor.claim(capture,
            GameInputEncoder.BLOCK_LENGTH + GameInputEncoder.payloadHeaderLength() + length);
        if (index > 0)
        {
            input.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .seat((short)seat)
                .putPayload(payload, offset, length);
            capture.commit();
        }
    }

    void written(final JournalCursor cursor, final int seat, final WriteOutcome outcome)
    {
        final int index = cursor.claim(capture, GameWrittenEncoder.BLOCK_LENGTH +
            GameWrittenEncoder.BalancesEncoder.sbeHeaderSize() + MessageConverter.balanceBytes(outcome.balances()));
        if (index > 0)
        {
            final GameWrittenEncoder.BalancesEncoder balances = written
                .wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .number(outcome.number()).accountId(outcome.accountId()).version(outcome.version())
                .code(MessageConverter.code(outcome.cause())).seat((short)seat)
                .balancesCount(outcome.balances().size());
            outcome.balances().forEach((asset, amount) -> balances.next().amount(amount).asset(asset));
            capture.commit();
        }
    }

    void balanceChanged(final JournalCursor cursor, final int seat, final BalanceChange change)
    {
        final int index = cursor.claim(capture, GameBalanceChangedEncoder.BLOCK_LENGTH +
            GameBalanceChangedEncoder.assetHeaderLength() + GameBalanceChangedEncoder.reasonHeaderLength() +
            (change.asset() + change.reason()).getBytes(StandardCharsets.UTF_8).length);
        if (index > 0)
        {
            new GameBalanceChangedEncoder().wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick).seat((short)seat)
                .delta(change.delta()).balance(change.balance()).asset(change.asset()).reason(change.reason());
            capture.commit();
        }
    }

    void clockSet(final JournalCursor cursor, final long tickZeroMs)
    {
        final int index = cursor.claim(capture, GameClockSetEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            clockSet.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick).tickZeroMs(tickZeroMs);
            capture.commit();
        }
    }

    void timer(final JournalCursor cursor, final int number)
    {
        final int index = cursor.claim(capture, GameTimerEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            timer.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick).timer(number);
            capture.commit();
        }
    }

    void tick(final JournalCursor cursor)
    {
        final int index = cursor.claim(capture, GameTickedEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            ticked.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick);
            capture.commit();
        }
    }

    void nodeStopping(final JournalCursor cursor)
    {
        capture.beginBatch();
        final int index = cursor.claim(capture, GameDrainingEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            draining.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick);
            capture.commit();
        }
    }

    void terminate(final JournalCursor cursor)
    {
        capture.beginBatch();
        final int index = cursor.claim(capture, GameTerminatedEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            terminated.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick);
            capture.commit();
        }
    }
}
