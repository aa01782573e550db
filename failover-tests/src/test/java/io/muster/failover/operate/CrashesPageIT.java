package io.muster.failover.operate;

import io.muster.console.local.LocalAdminApi;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.shared.Puppet;
import io.muster.failover.shared.PuppetJar;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The web console for the author of a game: payloads as text, and a crash. */
@Tag("browser")
class CrashesPageIT
{
    private static final String HOSTILE = "<img src=x onerror=alert(1)>";

    @TempDir
    private Path folder;

    @Test
    void shouldShowTheTextOfAnInputAndThenTheCrash() throws IOException
    {
        final Operator operator = new Operator(folder);
        try (Chromium browser = new Chromium(); PortBlock ports = PortBlock.claim())
        {
            operator.up(ports, Operator.PATIENT, PuppetJar.writeTo(folder));
            operator.awaitApi();
            try (TestCluster players = new TestCluster(operator.cluster());
                ConsoleTab tab = browser.open(LocalAdminApi.url(operator.data())))
            {
                watch(players, tab.signIn(Files.readString(LocalAdminApi.tokenFile(operator.data())).strip()));
            }
        }
        finally
        {
            operator.downIfUp();
        }
    }

    private static void watch(final TestCluster players, final ConsoleTab tab)
    {
        tab.open("crashes").expect("main", "No game has crashed");
        final TestPlayer ann = players.login("ann");
        ann.player().rooms().create(Puppet.NAME);
        players.await(ann::isSeated, ann);
        final long instanceId = ann.player().instanceId();

        order(ann, "echo " + HOSTILE);
        players.await(() -> ann.outputs() > 0, ann);
        tab.open("instances/" + instanceId + "?watch=yes").expect(".detail", "echo <img src=x");
        assertEquals(0, tab.page.locator("img").count());

        order(ann, "throw " + HOSTILE);
        players.await(() -> ann.closed() != null, ann);
        tab.open("overview").expect("h1", "The game puppet has crashed");
        tab.open("crashes").click(".row-link").expect(".detail", "IllegalStateException: <img")
            .expect(".detail", "Puppet.input").expect(".cli", "--instance " + instanceId).check("crashes");
        assertEquals(0, tab.page.locator("img").count());

        tab.click("text=State and moves at the crash").expect(".banner", "threw in this tick.*Exception: <img")
            .expect("tr:has([aria-current])", "ann").expect("[aria-label=Moves] tr:last-child td.text", "throw <img")
            .expect("main", "A game of bytes").check("crashed instance");
        assertTrue(tab.page.url().matches(".*/replay\\?tick=[1-9]\\d*"), tab.page.url());
        assertEquals(0, tab.page.locator("img").count());
    }

    private static void order(final TestPlayer player, final String order)
    {
        player.player().input(Puppet.bytesOf(order), 0, order.length());
    }
}
