package io.muster.failover.simulation.chat;

import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatListener;
import io.muster.client.chat.ChatMessage;
import io.muster.client.chat.ChatPage;
import io.muster.client.chat.PlayerChat;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.ChatKind;
import io.muster.codecs.GameTypes;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.ChatChannels;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.node.SimulatedWorldNode;
import io.muster.failover.simulation.sanction.ScriptedSanction;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.world.chat.Chat;
import io.muster.world.chat.ChatEntry;
import io.muster.world.link.Outbox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ChatScenarioTest
{
    private static final ChatChannel LOBBY = ChatFacet.CHANNELS.get(0);

    private final StoreFeature store = new StoreFeature();
    private final ChatFeature feature = new ChatFeature(store, false);
    private final SimulatedWorld world = SimulatedWorld.scripted(1, store, feature);
    private final ChatFacet ada = login();
    private final ChatFacet bob = login();

    @Test
    void shouldDeliverEachMessageOnceAcrossReconnectsAndTheDeathOfEachWorldNode()
    {
        joinLobby();
        for (final SimulatedNode node : world.nodes().stream().filter(SimulatedWorldNode.class::isInstance).toList())
        {
            final CompletableFuture<Long> sent = ada.send(LOBBY);
            world.run(2);
            node.kill();
            ada.player.disconnect();
            bob.player.disconnect();
            await(sent);
            await(ada.send(LOBBY));
            node.restartLater(0);
            world.awaitConvergence();
        }

        feature.settle();
        assertEquals(4, bob.positions.get(LOBBY));
    }

    @Test
    void shouldFindAMessageThatWasStoredAndNeverSent()
    {
        joinLobby();

        new Chat(store.rows(), new Outbox(() -> {}), () -> 0)
            .post(ChatChannels.parse("Lobby"), 1, ChatEntry.ofStudio("last"));

        feature.settle();
        assertEquals(1, bob.positions.get(LOBBY));
    }

    @Test
    void shouldKeepPrivateMessagesUntilTheyAreMarkedAsRead()
    {
        for (int i = 1; i <= 3; i++)
        {
            assertEquals(i, await(ada.chat.sendPrivate(store.accountOf(bob.player), "text " + i)));
        }
        assertEquals(3, await(bob.chat.history(ChatChannel.INBOX, PlayerChat.NEWEST, 0)).unread());
        await(bob.chat.markRead(ChatChannel.INBOX, 1));

        final List<String> texts = new ArrayList<>();
        bob.chat.join(ChatChannel.INBOX, (message) -> texts.add(message.text()));
        world.run(500);

        assertEquals(List.of("text 2", "text 3"), texts);
        assertEquals(3, await(ada.chat.history(ChatChannel.SENT, PlayerChat.NEWEST, 9)).messages().size());
    }

    @Test
    void shouldCountNeitherBlockedNorRemovedMessagesAsUnread()
    {
        final Chat chat = new Chat(store.rows(), new Outbox(() -> {}), () -> 0);
        final long inbox = ChatChannels.of(ChatKind.INBOX, store.accountOf(bob.player));
        final long adaId = store.accountOf(ada.player);
        LongStream.rangeClosed(1, 300).forEach((number) -> await(chat.post(inbox, number,
            new ChatEntry(ChatEntryKind.TEXT, number % 90 == 0 ? 4_711 : adaId, 1, 0, "text"))));
        await(chat.remove(inbox, 180));

        ScriptedSanction.BLOCK.impose(world, store, ada.player, bob.player);

        final ChatPage page = await(bob.chat.history(ChatChannel.INBOX, PlayerChat.NEWEST, 0));
        assertEquals(List.of(2L, 89L, 301L), List.of(page.unread(), page.readMark(), page.last()));
    }

    @Test
    void shouldShowARemovalLiveAndInThePagesOfTheHistory()
    {
        final List<Long> removed = new ArrayList<>();
        await(bob.chat.join(LOBBY, new ChatListener()
        {
            @Override
            public void onMessage(final ChatMessage message)
            {
            }

            @Override
            public void onRemoved(final ChatChannel channel, final long number)
            {
                removed.add(number);
            }
        }));
        Stream.of("one", "two", "three").forEach((text) -> await(ada.chat.send(LOBBY, text)));

        new Chat(store.rows(), new Outbox(() -> {}), () -> 0).remove(ChatChannels.parse("lobby"), 2).join();

        world.await("Convergence", 10_000, () -> removed.equals(List.of(2L)), "no notice");
        final ChatPage first = await(bob.chat.history(LOBBY, PlayerChat.NEWEST, 2));
        final ChatPage second = await(bob.chat.history(LOBBY, first.before(), 2));
        assertEquals(List.of("three", ""), first.messages().stream().map(ChatMessage::text).toList());
        assertTrue(first.messages().get(1).isRemoved() && first.hasMore() && !second.hasMore());
        assertEquals(List.of("one"), second.messages().stream().map(ChatMessage::text).toList());
    }

    @Test
    void shouldEndTheChannelOfAnInstanceWithTheSeat()
    {
        ada.player.create(GameTypes.bytesOf("vault"));
        world.await("Convergence", 10_000, () -> ada.player.instanceId() != 0, "no seat");
        final ChatChannel room = ChatChannel.instance(ada.player.instanceId());
        ada.join(room);
        world.run(500);
        assertEquals(Set.of(room), ada.positions.keySet());
        assertEquals(RefusalCode.CHAT_NOT_MEMBER, refusalOf(bob.chat.history(room, PlayerChat.NEWEST, 1)).code());

        ada.player.leave();

        world.await("Convergence", 10_000, ada.positions::isEmpty, "the channel has not ended");
        assertEquals(RefusalCode.CHAT_NOT_MEMBER, refusalOf(ada.chat.send(room, "hi")).code());
    }

    @Test
    void shouldRefuseBadInputAndStoreNothingOfIt()
    {
        assertEquals(RefusalCode.NAME_RESERVED, refusalOf(ada.chat.send(ChatChannel.named("Admin"), "hi")).code());
        assertEquals(RefusalCode.CHAT_READ_ONLY, refusalOf(ada.chat.send(ChatChannel.ANNOUNCEMENTS, "hi")).code());
        assertEquals(RefusalCode.ACCOUNT_UNKNOWN, refusalOf(ada.chat.sendPrivate(-1, "hi")).code());
        assertEquals(RefusalCode.CHAT_TEXT_MALFORMED, refusalOf(ada.chat.send(LOBBY, " ")).code());
        assertEquals(RefusalCode.CHAT_TEXT_MALFORMED, refusalOf(ada.chat.send(LOBBY, "a\nb")).code());
        assertEquals(RefusalCode.CHAT_TEXT_TOO_LONG, refusalOf(ada.chat.send(LOBBY, "a".repeat(201))).code());
        assertEquals(RefusalCode.CHAT_TEXT_TOO_LONG, refusalOf(ada.chat.send(LOBBY, "a".repeat(501))).code());

        assertEquals(0, await(bob.chat.history(LOBBY, PlayerChat.NEWEST, 9)).last());
    }

    @Test
    void shouldRefuseAFloodAndARepeatedTextWithTheTimeToWait()
    {
        final List<CompletableFuture<Long>> flood = Stream.generate(() -> ada.send(LOBBY)).limit(6).toList();
        assertEquals(5, await(flood.get(4)));
        assertEquals(RefusalCode.CHAT_TOO_FAST, refusalOf(flood.get(5)).code());

        await(bob.chat.send(LOBBY, "gg"));
        await(bob.chat.send(LOBBY, "gg"));
        final CallRefusedException third = refusalOf(bob.chat.send(LOBBY, "gg"));
        assertEquals(RefusalCode.CHAT_REPEATED, third.code());
        assertTrue(third.untilMs() > 0);
    }

    @Test
    void shouldKeepTheRateOfAPlayerOverNewConnectionsToAllNodesAndOverAllChannels()
    {
        final List<SimulatedSessionNode> nodes = world.nodes().stream()
            .filter(SimulatedSessionNode.class::isInstance).map(SimulatedSessionNode.class::cast).toList();
        final long startMs = world.nowMs();
        int stored = 0;
        for (int i = 0; i < 20; i++)
        {
            ada.player.disconnect();
            ada.player.connect(nodes.get(i % nodes.size()));
            world.await("Convergence", 10_000, ada.player::isFree, "no resume");
            stored += await(ada.send(ChatChannel.named("channel" + i)).handle((it, error) -> error == null ? 1 : 0));
        }

        final long allowed = 5 + (world.nowMs() - startMs) / 1_000;
        assertTrue(stored >= 5 && stored <= allowed && allowed < 10, stored + " messages of " + allowed);
    }

    @Test
    void shouldKeepThePauseAfterARepeatedTextOverAReconnect()
    {
        await(bob.chat.send(LOBBY, "gg"));
        await(bob.chat.send(LOBBY, "gg"));
        bob.player.disconnect();

        assertEquals(RefusalCode.CHAT_REPEATED, refusalOf(bob.chat.send(LOBBY, "gg")).code());
    }

    @Test
    void shouldRefuseASendWhileTheStoreIsAway()
    {
        store.rows().setAway(true);
        final CallRefusedException refusal = refusalOf(ada.send(LOBBY));
        store.rows().setAway(false);

        assertEquals(RefusalCode.STORE_AWAY, refusal.code());
        assertTrue(refusal.isOutcomeUnknown());
        assertEquals(1, await(ada.send(LOBBY)));
    }

    @ParameterizedTest
    @EnumSource(names = { "BAN", "MUTE", "KICK" })
    void shouldKeepThePrivateMessagesForAnAccountUnderASanction(final ScriptedSanction sanction)
    {
        sanction.impose(world, store, bob.player, ada.player);
        await(ada.chat.sendPrivate(store.accountOf(bob.player), "hello"));
        sanction.letReturn(world, store, bob.player);

        assertEquals(List.of("hello"), historyOf(bob, ChatChannel.INBOX));
    }

    @Test
    void shouldStoreNoPrivateMessageForABlockerOrADeletedAccount()
    {
        final long bobId = store.accountOf(bob.player);
        await(ada.chat.sendPrivate(bobId, "before"));
        ScriptedSanction.BLOCK.impose(world, store, ada.player, bob.player);
        await(ada.chat.sendPrivate(bobId, "after"));
        assertEquals(1, await(bob.chat.history(ChatChannel.INBOX, PlayerChat.NEWEST, 9)).last());
        assertEquals(RefusalCode.FRIEND_BLOCKED,
            refusalOf(bob.chat.sendPrivate(store.accountOf(ada.player), "taunt")).code());
        assertEquals(List.of(), historyOf(ada, ChatChannel.INBOX));

        ScriptedSanction.DELETION.impose(world, store, bob.player, ada.player);
        assertEquals(RefusalCode.OWNER_DELETED, refusalOf(ada.chat.sendPrivate(bobId, "too late")).code());
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheHistoryOfAnAuthorAndHideItOnlyFromABlocker(final ScriptedSanction sanction)
    {
        final ChatFacet cleo = login();
        await(bob.chat.send(LOBBY, "rude"));
        sanction.impose(world, store, bob.player, ada.player);

        assertEquals(List.of("rude"), historyOf(cleo, LOBBY));
        assertEquals(sanction == ScriptedSanction.BLOCK ? List.of() : List.of("rude"), historyOf(ada, LOBBY));
    }

    private List<String> historyOf(final ChatFacet reader, final ChatChannel channel)
    {
        return await(reader.chat.history(channel, PlayerChat.NEWEST, 9)).messages().stream()
            .map(ChatMessage::text).toList();
    }

    private void joinLobby()
    {
        bob.join(LOBBY);
        world.await("Convergence", 10_000, () -> bob.positions.containsKey(LOBBY), "no join");
    }

    private ChatFacet login()
    {
        final ChatFacet facet = feature.players.get(world.players().add().index());
        world.await("Convergence", 10_000, facet.player::isFree, "a player cannot log in");
        return facet;
    }

    private <T> T await(final CompletableFuture<T> call)
    {
        world.await("Convergence", 30_000, call::isDone, "a call has no reply");
        return call.join();
    }

    private CallRefusedException refusalOf(final CompletableFuture<?> call)
    {
        return (CallRefusedException)assertThrows(CompletionException.class, () -> await(call)).getCause();
    }
}
