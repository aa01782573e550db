package io.muster.game.standby;

import io.muster.codecs.InstanceStepEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.SavedCommandEncoder;
import io.muster.codecs.SavedWriteEncoder;
import io.muster.codecs.StandbyBalanceEncoder;
import io.muster.codecs.StandbyDocumentEncoder;
import io.muster.codecs.StandbyHoldingEncoder;
import io.muster.codecs.StandbyJourneyEncoder;
import io.muster.codecs.StandbyOutcomeEncoder;
import io.muster.codecs.StandbyPlayerEncoder;
import io.muster.codecs.StepKind;
import io.muster.game.Account;
import io.muster.game.BalanceChange;
import io.muster.game.DocumentChange;
import io.muster.game.Player;
import io.muster.game.WriteOutcome;
import io.muster.game.instance.Replica;
import io.muster.game.instance.SeatSeeds;
import io.muster.game.journal.CopiedState;
import io.muster.game.journal.MessageConverter;
import io.muster.game.journal.TicketConverter;
import io.muster.game.output.StepBuffer;
import io.muster.game.runner.GameRunner;
import io.muster.game.store.Journey;
import io.muster.game.store.SeatOffer;
import org.agrona.DirectBuffer;

import java.util.List;

/** Encodes the seed and the steps of a primary. Packets and ticks allocate nothing. */
final class StepWriter
{
    private final InstanceStepEncoder step = new InstanceStepEncoder();
    private final StepBuffer out;
    private long stepNs;

    StepWriter(final StepBuffer out)
    {
        this.out = out;
    }

    void step(final StepKind kind, final long id, final long number, final String text)
    {
        step.wrapAndApplyHeader(out.buffer(), out.next(), out.header()).id(id).number(number).kind(kind);
        out.commit((text.isEmpty() ? step.putText(out.buffer(), 0, 0) : step.text(text)).limit());
    }

    /** Writes the time of the following steps, unless it is that of the last step. */
    void time(final long nowNs)
    {
        if (nowNs != stepNs || out.end() == 0)
        {
            stepNs = nowNs;
            step(StepKind.TIME, nowNs, 0, "");
        }
    }

    void packet(final DirectBuffer packet, final int offset, final int length)
    {
        out.append(packet, offset, length);
    }

    /**
     * Follows a seed with what a standby on another node would wait for instead: the writes without an outcome, and the
     * commands that the master may not have applied.
     *
     * @param appliedCommands the number of counted commands before the given ones.
     */
    void unresolved(final Replica replica, final long appliedCommands, final List<DirectBuffer> commands)
    {
        if (replica.accounts != null)
        {
            replica.accounts.seedWrites(
                () -> new SavedWriteEncoder().wrapAndApplyHeader(out.buffer(), out.next(), out.header()), out::commit);
        }
        step(StepKind.HOLD, appliedCommands, 0, "");
        commands.forEach((command) -> out.commit(new SavedCommandEncoder()
            .wrapAndApplyHeader(out.buffer(), out.next(), out.header()).putMessage(command, 0, command.capacity())
            .limit()));
    }

    /** Returns the bytes of the stream since the last call. */
    byte[] take()
    {
        final byte[] steps = new byte[out.size()];
        out.buffer().getBytes(out.indexOf(out.start()), steps);
        out.removeUpTo(out.end());
        return steps;
    }

    /** Returns the length of the stream so far. */
    long end()
    {
        return out.end();
    }

    /** Writes all that a standby needs to continue from here. To be called right after a tick. */
    void seed(final Replica replica, final CopiedState state, final long nowNs)
    {
        time(nowNs);
        final GameRunner runner = replica.runner();
        step(StepKind.SEED, replica.version(), 0, "");
        out.append(state.message(), 0, state.message().capacity());
        for (int seat = 0; seat < runner.setup().seatsMax(); seat++)
        {
            if (runner.occupant(seat) != null)
            {
                player(new SeatOffer(seat, runner.occupant(seat), 0, 0), false);
                for (final DocumentChange change : runner.changedDocuments(seat))
                {
                    document(seat, change);
                }
            }
        }
        step(StepKind.RESTORE, 0, 0, "");
        SeatSeeds.write(replica.instance, out);
        if (replica.accounts != null)
        {
            replica.accounts.seed(
                () -> new StandbyHoldingEncoder().wrapAndApplyHeader(out.buffer(), out.next(), out.header()),
                out::commit);
            replica.accounts.visitLoads((accountId, fence) -> step(StepKind.LOAD, accountId, fence, ""));
            replica.accounts.visitEntries((fence, entry) -> balance(fence, entry, 0, null));
        }
        runner.visitOutcomes((outcome, userId) -> outcome(0, userId, outcome),
            (change, seat) -> balance(0, 0, seat, change), (change, seat) -> document(seat, change));
    }

    void player(final SeatOffer offer, final boolean isLoaded)
    {
        final Journey journey = offer.journey();
        if (!journey.equals(Journey.NONE))
        {
            out.commit(new StandbyJourneyEncoder().wrapAndApplyHeader(out.buffer(), out.next(), out.header())
                .toArea(MessageConverter.keywordOf(journey.destination().area()))
                .toInstanceId(journey.destination().instanceId()).refusal(journey.refusal())
                .groupSize((short)journey.groupSize()).limit());
        }
        final Player player = offer.player();
        final Account account = player.account();
        final StandbyPlayerEncoder message = new StandbyPlayerEncoder()
            .wrapAndApplyHeader(out.buffer(), out.next(), out.header())
            .userId(player.userId()).partyId(player.partyId()).team((short)player.team()).accountId(account.id())
            .guildId(player.guild().id()).guildRank((short)player.guild().rank())
            .arrival(MessageConverter.arrivalOf(player))
            .eventSeq(offer.eventSeq()).fence(isLoaded ? offer.fence() : 0).place(offer.seat());
        final StandbyPlayerEncoder.BalancesEncoder balances = message.balancesCount(account.balances().size());
        account.balances().forEach((asset, amount) -> balances.next().amount(amount).asset(asset));
        final StandbyPlayerEncoder.DocumentsEncoder documents = message.documentsCount(account.documents().size());
        account.documents().forEach((it) -> documents.next().collection(Keyword.of(it.collection()))
            .version(it.version()).name(it.name()).putContents(it.contents(), 0, it.contents().capacity()));
        final byte[] ticket = TicketConverter.toJournal(player.ticket());
        out.commit(message.name(player.name()).putJoinData(player.joinData(), 0, player.joinData().capacity())
            .putTicket(ticket, 0, ticket.length).limit());
    }

    void outcome(final long fence, final long userId, final WriteOutcome outcome)
    {
        final StandbyOutcomeEncoder message = new StandbyOutcomeEncoder()
            .wrapAndApplyHeader(out.buffer(), out.next(), out.header())
            .fence(fence).userId(userId).number(outcome.number()).accountId(outcome.accountId())
            .version(outcome.version()).code(MessageConverter.code(outcome.cause()));
        final StandbyOutcomeEncoder.BalancesEncoder balances = message.balancesCount(outcome.balances().size());
        outcome.balances().forEach((asset, amount) -> balances.next().amount(amount).asset(asset));
        out.commit(message.limit());
    }

    void document(final int seat, final DocumentChange change)
    {
        final DirectBuffer contents = MessageConverter.contentsOf(change);
        out.commit(new StandbyDocumentEncoder().wrapAndApplyHeader(out.buffer(), out.next(), out.header())
            .collection(Keyword.of(change.collection())).version(change.version()).seat((short)seat)
            .name(change.name()).putContents(contents, 0, contents.capacity()).limit());
    }

    void balance(final long fence, final long entry, final int seat, final BalanceChange changeOrNull)
    {
        final BalanceChange change = changeOrNull == null ? new BalanceChange("", 0, 0, "") : changeOrNull;
        out.commit(new StandbyBalanceEncoder().wrapAndApplyHeader(out.buffer(), out.next(), out.header())
            .fence(fence).entry(entry).seat((short)seat).delta(change.delta()).balance(change.balance())
            .asset(change.asset()).reason(change.reason()).limit());
    }
}
