package io.muster.game.standby;

import io.muster.codecs.Keyword;
import io.muster.codecs.StandbyOutcomeDecoder;
import io.muster.codecs.StandbyPlayerDecoder;
import io.muster.game.Account;
import io.muster.game.Document;
import io.muster.game.Player;
import io.muster.game.WriteOutcome;
import io.muster.game.journal.MessageConverter;
import io.muster.game.journal.TicketConverter;
import io.muster.game.store.SeatOffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decodes the messages of a stream of steps that become objects. */
final class StepReader
{
    private StepReader()
    {
    }

    static SeatOffer offerOf(final StandbyPlayerDecoder message)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
        final Map<String, Long> balances = new HashMap<>();
        message.balances().forEach((it) -> balances.put(it.asset(), it.amount()));
        final List<Document> documents = new ArrayList<>();
        for (final StandbyPlayerDecoder.DocumentsDecoder it : message.documents())
        {
            final String name = it.name();
            it.wrapContents(bytes);
            documents.add(new Document(Keyword.text(it.collection()), name, it.version(), bytes));
        }
        final String name = message.name();
        message.wrapJoinData(bytes);
        final Player player = MessageConverter.player(message.userId(), name, message.partyId(), message.team(), bytes)
            .withAccount(new Account(message.accountId(), balances, documents))
            .withArrival(MessageConverter.arrival(message.arrival()))
            .withGuild(MessageConverter.guild(message.guildId(), message.guildRank()));
        message.wrapTicket(bytes);
        return new SeatOffer(message.place(), player.withTicket(TicketConverter.fromJournal(bytes)),
            message.eventSeq(), message.fence());
    }

    static WriteOutcome outcomeOf(final StandbyOutcomeDecoder message)
    {
        final Map<String, Long> balances = new HashMap<>();
        message.balances().forEach((it) -> balances.put(it.asset(), it.amount()));
        return new WriteOutcome(
            message.number(), message.accountId(), MessageConverter.cause(message.code()), message.version(), balances);
    }
}
