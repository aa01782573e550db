package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatMessage;
import io.muster.client.chat.ChatPage;
import io.muster.client.chat.PlayerChat;
import io.muster.codecs.RefusalCode;
import io.muster.failover.node.TestCluster;
import io.muster.failover.operate.Operator;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Mutes, reports and notifications from the operator's commands to the SDK. */
@OnSharedCluster
class ModerationTest
{
    private static final ChatChannel SQUARE = ChatChannel.named("town-square");

    private final List<ChatMessage> received = new ArrayList<>();
    private final Operator operator;
    private final TestCluster players;

    ModerationTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldMuteTheAuthorOfAReportedMessageAndNotifyTheReporter()
    {
        final Player author = create("Odo");
        final Player reporter = create("Petra");
        resultOf(reporter.chat().join(SQUARE, received::add));
        resultOf(author.chat().send(SQUARE, "<b>rude</b>"));
        players.await(() -> !received.isEmpty());

        final long report = resultOf(reporter.reports().report(received.remove(0), "insult"));
        assertTrue(operator.run("reports").contains("<b>rude</b>"));
        assertTrue(operator.execute("account mute Odo --channel guild --reason x").hasError(ErrorCode.OPTION_INVALID));
        operator.run("account mute Odo --channel town-square --for 1h --reason insults");
        operator.run("reports close " + report + " upheld");
        operator.run("notify --to Petra thanks --key report-" + report);
        operator.run("notify --to Petra thanks --key report-" + report);

        final CallRefusedException refusal = (CallRefusedException)assertThrows(CompletionException.class,
            () -> resultOf(author.chat().send(SQUARE, "again"))).getCause();
        assertEquals(List.of(RefusalCode.MUTED, "insults"), List.of(refusal.code(), refusal.detail()));
        assertTrue(operator.run("find mutes").contains("town-square"));
        assertFalse(operator.run("reports").contains("<b>rude</b>"));
        final ChatPage page = resultOf(reporter.chat().history(ChatChannel.NOTIFICATIONS, PlayerChat.NEWEST, 5));
        assertEquals(List.of("thanks"), page.messages().stream().map(ChatMessage::text).toList());

        final String export = operator.run("account export Odo");
        assertTrue(export.contains("<b>rude</b>") && !export.contains("reporterId"), export);
        operator.run("account unmute Odo");
        resultOf(author.chat().send(SQUARE, "sorry"));
    }

    private Player create(final String name)
    {
        return players.attempt(name, (it) -> it.account().loginOrCreate(
            Credential.device(Credential.newDeviceSecret()), name)).player();
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
