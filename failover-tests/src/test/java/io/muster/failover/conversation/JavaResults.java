package io.muster.failover.conversation;

import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatListener;
import io.muster.client.chat.ChatMessage;
import io.muster.client.friend.FriendList;
import io.muster.client.friend.FriendListener;
import io.muster.client.friend.Presence;
import io.muster.client.guild.GuildListener;
import io.muster.client.guild.Membership;
import io.muster.client.party.Party;
import io.muster.client.party.PartyEvent;
import io.muster.client.party.PartyListener;
import io.muster.client.party.PartyMember;
import io.muster.client.room.ListedRoom;
import io.muster.client.room.RoomListener;
import io.muster.client.ticket.TicketListener;
import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the events of the Java SDK's facets to the runner. */
final class JavaResults implements TicketListener, PartyListener, FriendListener, GuildListener, ChatListener
{
    record RoomResults(String verb) implements RoomListener
    {
        @Override
        public void onRooms(final List<ListedRoom> rooms)
        {
            seeAll(verb + " ok",
                rooms.stream().map(verb.equals("browse") ? ListedRoom::region : ListedRoom::instanceId));
        }

        @Override
        public void onRefused(final RefusalCode code, final String sentence)
        {
            see(verb, "refused", code);
        }
    }

    static void see(final String subject, final Object... words)
    {
        seeAll(subject, Stream.of(words));
    }

    static void seeAll(final String subject, final Stream<?> words)
    {
        System.out.println("sees " + subject + words.map((it) -> " " + it).collect(Collectors.joining()));
    }

    static void seeEnd(final String verb, final Object value, final Throwable failure)
    {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof CallRefusedException refusal)
        {
            see(verb, refusal.isOutcomeUnknown() ? "unknown" : "refused " + refusal.code());
        }
        else
        {
            see(verb, cause == null ? "ok " + Objects.toString(value, "") : cause);
        }
    }

    @Override
    public void onStatus(final TicketState state, final int waitedMs, final int expectedWaitMs)
    {
        see("ticket", state);
    }

    @Override
    public void onEnded(final RefusalCode code, final String detail)
    {
        see("ticket ended", code);
    }

    @Override
    public void onChanged(final Party party, final PartyEvent event)
    {
        seeAll("party", party.members().stream().map(PartyMember::name));
    }

    @Override
    public void onLeft(final long partyId, final PartyChange change)
    {
        see("party");
    }

    @Override
    public void onListChanged(final FriendList list)
    {
        seeAll("friends", list.friends().stream());
    }

    @Override
    public void onPresence(final long accountId, final Presence presence)
    {
        see("presence", accountId, presence.state());
    }

    @Override
    public void onMembership(final Optional<Membership> membership)
    {
        see("guild", membership.map(Membership::guildId).orElse(0L));
    }

    @Override
    public void onMessage(final ChatMessage message)
    {
        see("chat message", message.text());
    }

    @Override
    public void onRemoved(final ChatChannel channel, final long number)
    {
        see("chat removed", number);
    }

    @Override
    public void onMissed(final ChatChannel channel, final long count)
    {
        see("chat missed", count);
    }

    @Override
    public void onEnded(final ChatChannel channel, final RefusalCode code)
    {
        see("chat ended", code);
    }
}
