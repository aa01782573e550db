package io.muster.failover.operate;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatMessage;
import io.muster.codecs.GuildAdmission;
import io.muster.console.local.LocalAdminApi;
import io.muster.failover.node.TestCluster;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The pages of the web console for parties, guilds, chat, leaderboards and the event stream, in Chromium. */
@Tag("browser")
class SocialPagesIT
{
    private static final String HOSTILE = "<img src=x onerror=alert(1)>";

    @TempDir
    private Path folder;

    private Operator operator;
    private TestCluster players;
    private ConsoleTab tab;

    @Test
    void shouldShowTheTextOfPlayersAsTextAndCarryOutTheActionsOfAModerator() throws IOException
    {
        operator = new Operator(folder);
        try (Chromium browser = new Chromium(); PortBlock ports = PortBlock.claim())
        {
            operator.up(ports, Operator.PATIENT);
            operator.awaitApi();
            try (TestCluster cluster = new TestCluster(operator.cluster());
                ConsoleTab opened = browser.open(LocalAdminApi.url(operator.data())))
            {
                players = cluster;
                tab = opened.signIn(Files.readString(LocalAdminApi.tokenFile(operator.data())).strip());
                final Player ann = login("Ann");
                final long annId = ann.account().id();
                final long guildId = act(ann, login("Bob"));
                tab.open("parties").click(".row-link").expect("[aria-label=Members]", "user ").check("parties");
                moderate(annId);
                disband(guildId);
                strike(annId);
                tab.open("accounts/" + annId).expect("[aria-label='Friends and blocks']", "outgoing")
                    .press("notify", Long.toString(annId)).enter("message", "Welcome").expectToast(": done");
                tab.open("events").expect("[aria-label=Sinks]", "file").check("events");
            }
        }
        finally
        {
            operator.downIfUp();
        }
    }

    private Player login(final String name)
    {
        return players.login(name, Credential.device(Credential.newDeviceSecret())).player();
    }

    /** Leaves a party, a guild, a request of friendship and a reported message. @return the id of the guild. */
    private long act(final Player ann, final Player bob)
    {
        ann.party().create();
        players.await(() -> ann.party().current().isPresent());
        final long guildId = resultOf(ann.guild().create("Night Watch", GuildAdmission.OPEN));
        resultOf(ann.guild().describe(HOSTILE, GuildAdmission.OPEN));
        resultOf(ann.friends().request(bob.account().id()));
        final ChatChannel lobby = ChatChannel.named("lobby");
        final List<ChatMessage> received = new ArrayList<>();
        resultOf(bob.chat().join(lobby, received::add));
        resultOf(ann.chat().join(lobby, received::add));
        resultOf(ann.chat().send(lobby, HOSTILE));
        players.await(() -> !received.isEmpty());
        resultOf(bob.reports().report(received.get(0), HOSTILE));
        return guildId;
    }

    private void moderate(final long accountId)
    {
        tab.open("chat?channel=lobby").expect("[aria-label='Reports of players']", "Ann<img src=x.*Bob")
            .expect("[aria-label=Messages]", "Ann<img src=x")
            .press("mute", Long.toString(accountId)).enter("reason", "markup").expectToast(": done")
            .expect("[aria-label=Mutes]", "markup").check("chat");
        assertEquals(0, tab.page.locator("img").count());
        tab.click("[data-do=removeMessage]").confirm().expect("[aria-label=Messages]", "removed")
            .click("[data-do=uphold]").confirm().expect("main", "No open report")
            .click("[data-do=unmute]").confirm().expect("[aria-label=Mutes]", "none")
            .click("[data-do=announce]").enter("message", "Maintenance").expectToast(": done")
            .open("chat?channel=announcements").expect("[aria-label=Messages]", "Maintenance");
    }

    private void disband(final long guildId)
    {
        tab.open("guilds?name=night").click(".row-link").expect(".detail", "<img src=x")
            .expect("[aria-label=Members]", "Ann")
            .expect("[aria-label='Audit trail']", "describeAnn.<img src=x.*admission: open")
            .expect("[aria-label='Audit trail']", "createAnn").check("guilds");
        assertEquals(0, tab.page.locator("img").count());
        tab.click("[data-do=disband]").enter("typed", Long.toString(guildId)).expectToast(": done")
            .expect("main", "No guild found");
    }

    private void strike(final long accountId)
    {
        operator.run("leaderboard score arena " + accountId + " 1234");
        tab.open("leaderboards?board=arena").expect("[aria-label=Entries]", "Ann1,234").check("leaderboards")
            .press("strike", Long.toString(accountId)).confirm().expect("[aria-label=Entries]", "none");
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
