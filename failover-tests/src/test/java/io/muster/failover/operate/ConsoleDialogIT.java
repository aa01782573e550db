package io.muster.failover.operate;

import com.microsoft.playwright.Page;
import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.chat.ChatChannel;
import io.muster.console.local.LocalAdminApi;
import io.muster.failover.node.TestCluster;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The dialog of the web console through Back, a double click, a lost reply and a refusal, in Chromium. */
@Tag("browser")
class ConsoleDialogIT
{
    private static final String ALERT = "dialog [role=alert]";

    @TempDir
    private Path folder;

    private TestCluster players;
    private ConsoleTab tab;
    private AdminClient api;

    @Test
    void shouldChangeOnlyWhatTheOperatorHasSeenAndOnlyOnce() throws IOException
    {
        final Operator operator = new Operator(folder);
        try (Chromium browser = new Chromium(); PortBlock ports = PortBlock.claim())
        {
            operator.up(ports, Operator.PATIENT);
            api = operator.awaitApi();
            try (TestCluster cluster = new TestCluster(operator.cluster());
                ConsoleTab opened = browser.open(LocalAdminApi.url(operator.data())))
            {
                players = cluster;
                tab = opened.signIn(Files.readString(LocalAdminApi.tokenFile(operator.data())).strip());
                final Player ada = login("Ada");
                final String id = Long.toString(ada.account().id());
                shouldCloseWhenTheAddressChanges(ada);
                shouldGrantOnceAfterALostReply(id);
                shouldKeepTheTextAfterARefusal(id);
                shouldRepeatAGrantThatIsTypedAgain(id);
                shouldBeginOneOperation();
                shouldShowNoSearchResultBesideAnotherAccount(login("Bob"));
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

    private void shouldCloseWhenTheAddressChanges(final Player author)
    {
        for (final String name : List.of("trade", "lobby"))
        {
            await(author.chat().join(ChatChannel.named(name), (message) -> {}));
            await(author.chat().send(ChatChannel.named(name), "said in " + name));
            tab.open("chat?channel=" + name).expect("[aria-label=Messages]", "said in " + name);
        }
        tab.click("[data-do=removeMessage]").expect("dialog blockquote", "Ada: said in lobby").check("removal");
        tab.page.goBack();
        tab.expect("[aria-label=Messages]", "said in trade").awaitNoDialog();

        tab.open("chat?channel=lobby").expect("[aria-label=Messages]", "said in lobby")
            .click("[data-do=removeMessage]").confirm().expect("[aria-label=Messages]", "removed");
        assertEquals("said in trade", api.get("/v1/chat/messages?channel=trade").at("/items/0/text").asText());
    }

    private void shouldGrantOnceAfterALostReply(final String id)
    {
        tab.open("accounts/" + id).press("grant", id).page.fill("[name=asset]", "gold");
        tab.page.fill("[name=amount]", "100");
        loseNextReply("**/grant");
        tab.confirmation().click();
        tab.expect(ALERT, "may have been applied").expect("dialog [type=submit]", "Send again").check("repeat");
        assertEquals(List.of("100"), changesOf(id));

        tab.confirmation().dblclick();
        tab.expectToast(": done").awaitNoDialog();
        assertEquals(List.of("100"), changesOf(id));
    }

    private void shouldKeepTheTextAfterARefusal(final String id)
    {
        tab.press("grant", id).page.fill("[name=asset]", "gold");
        tab.page.fill("[name=amount]", "-500");
        tab.page.fill("[name=reason]", "\u0436".repeat(81));
        assertTrue(tab.expect("dialog .failed", "at most 160 bytes\\s*162").confirmation().isDisabled());
        tab.page.fill("[name=reason]", "\u0436".repeat(80));

        tab.enter("amount", "-500").expect(ALERT, "M0593");
        assertEquals("\u0436".repeat(80), tab.page.inputValue("[name=reason]"));
        tab.enter("amount", "-30").expectToast(": done").awaitNoDialog();
        assertEquals(List.of("-30", "100"), changesOf(id));
    }

    private void shouldRepeatAGrantThatIsTypedAgain(final String id)
    {
        loseNextReply("**/grant");
        grantSeven(id).expect(ALERT, "may have been applied").click("dialog footer [data-close]").awaitNoDialog();
        grantSeven(id).expectToast("done, as a repeat").awaitNoDialog();
        assertEquals(List.of("7", "-30", "100"), changesOf(id));

        grantSeven(id).expectToast(": done").awaitNoDialog();
        assertEquals(List.of("7", "7", "-30", "100"), changesOf(id));
    }

    private ConsoleTab grantSeven(final String id)
    {
        tab.press("grant", id).page.fill("[name=asset]", "gold");
        return tab.enter("amount", "7");
    }

    private void shouldBeginOneOperation()
    {
        tab.open("masters").page.locator("[data-do=snapshot]").dblclick();
        tab.expectToast(": done");
        assertEquals(1, operationsOf("snapshot"));

        tab.open("nodes").press("changeSetting", "master.grace");
        loseNextReply("**/v1/operations");
        tab.enter("value", "37s").expect(ALERT, "may have been applied").confirm().awaitNoDialog();
        assertEquals(1, operationsOf("setting"));
    }

    private int operationsOf(final String kind)
    {
        return api.get("/v1/operations?where=kind=" + kind).path("items").size();
    }

    private void shouldShowNoSearchResultBesideAnotherAccount(final Player other)
    {
        tab.open("accounts").enter("text", "Ada").expect(".detail", "Ada")
            .open("accounts/" + other.account().id()).expect(".detail", "Bob");
        assertEquals(0, tab.page.locator("main >> text=Ada").count());
    }

    /** The request reaches the admin API, and the page gets no reply. */
    private void loseNextReply(final String path)
    {
        tab.page.route(path, (route) ->
        {
            assertTrue(route.fetch().ok());
            route.abort();
        }, new Page.RouteOptions().setTimes(1));
    }

    private List<String> changesOf(final String id)
    {
        return api.get("/v1/accounts/" + id + "/ledger").findValuesAsText("delta");
    }

    private void await(final CompletableFuture<?> call)
    {
        players.await(call::isDone);
        call.join();
    }
}
