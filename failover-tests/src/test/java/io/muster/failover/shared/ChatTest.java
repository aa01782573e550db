package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatListener;
import io.muster.client.chat.ChatMessage;
import io.muster.client.chat.PlayerChat;
import io.muster.failover.node.TestCluster;
import io.muster.failover.operate.Operator;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class ChatTest implements ChatListener
{
    private static final ChatChannel TAVERN = ChatChannel.named("Tavern");

    private final List<String> received = new ArrayList<>();
    private final Operator operator;
    private final TestCluster players;

    ChatTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Override
    public void onMessage(final ChatMessage message)
    {
        received.add(message.text());
    }

    @Override
    public void onRemoved(final ChatChannel channel, final long number)
    {
        received.add("removed " + number);
    }

    @Test
    void shouldDeliverMessagesExceptThoseThatAreBlockedOrRemoved()
    {
        final Player cleo = login("Cleo");
        final Player curt = login("Curt");
        final long cleoId = cleo.account().id();
        resultOf(cleo.chat().join(TAVERN, this));
        resultOf(curt.chat().send(ChatChannel.named("tavern"), "<b>rude</b>"));
        assertEquals(1, resultOf(curt.chat().sendPrivate(cleoId, "psst")));
        assertTrue(operator.runRemote("chat history tavern").contains("<b>rude</b>"));
        assertTrue(operator.runRemote("account export Cleo").contains("psst"));

        operator.runRemote("chat remove tavern 1 --reason insult --yes");
        players.await(() -> received.equals(List.of("<b>rude</b>", "removed 1")));
        assertTrue(resultOf(cleo.chat().history(TAVERN, PlayerChat.NEWEST, 9)).messages().get(0).isRemoved());
        assertTrue(operator.execute("chat remove tavern 99 --yes").hasError(ErrorCode.MESSAGE_NOT_FOUND));

        resultOf(cleo.chat().send(TAVERN, "enough"));
        resultOf(cleo.friends().block(curt.account().id()));
        players.await(() -> operator.run("find blocks").contains(Long.toString(cleoId)));
        resultOf(curt.chat().send(TAVERN, "hidden"));
        assertEquals(2, resultOf(curt.chat().sendPrivate(cleoId, "hidden too")));
        assertEquals("enough", resultOf(cleo.chat().history(TAVERN, PlayerChat.NEWEST, 1)).messages().get(0).text());
        assertEquals(1, resultOf(cleo.chat().history(ChatChannel.INBOX, PlayerChat.NEWEST, 9)).last());
        resultOf(cleo.chat().send(TAVERN, "bye"));
        players.await(() -> received.contains("bye"));
        assertEquals(List.of("<b>rude</b>", "removed 1", "enough", "bye"), received);
        Stream.of(cleo, curt).forEach(Player::logout);
    }

    private Player login(final String name)
    {
        return players.login(name, Credential.device(Credential.newDeviceSecret())).player();
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
