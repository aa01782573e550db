package io.muster.failover.operate;

import com.microsoft.playwright.Page;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** A page of a new project that is reloaded, duplicated, left for a long time, or has lost its storage. */
@Tag("browser")
@Tag("server")
class ReturningPageIT
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root")).toAbsolutePath();
    private static final int GENERAL_GRACE_MS = 1_000;

    /** Returns the account of a guest in sessionStorage. The page is busy right after its call, as an engine is. */
    private static final String CONNECT = """
        async bundle => {
            const { connect } = await import(URL.createObjectURL(new Blob([bundle], { type: 'text/javascript' })));
            const connecting = connect(location.origin, { auth: { guest: '' }, storage: sessionStorage });
            for (const endMs = Date.now() + 1500; Date.now() < endMs;);
            return (await connecting).account.id;
        }""";

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldKeepTheAccountAndTheSeat() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        final MusterProcess created = MusterProcess.start(folder, MusterProcess.inShell(
            "export JAVA_TOOL_OPTIONS='-Dmuster.root=" + ROOT + "'", "new", "my-game")).awaitEnd(Operator.COMMAND_S);
        assertEquals(0, created.exitStatus(), created::text);
        final Path game = folder.resolve("my-game/src/main/java/games/mygame/MyGame.java");
        Files.writeString(game, Files.readString(game).replace("@Rules(", "@Rules(graceSeconds = 600, "));

        try (PortBlock ports = PortBlock.claim(); OperatedServer server = new OperatedServer(folder);
            Chromium browser = new Chromium())
        {
            final String url = "http://127.0.0.1:" + ports.port(34) + "/";
            server.start("--first-port " + ports.port(0) + " my-game").awaitReady();
            server.operator.run("settings set master.grace " + GENERAL_GRACE_MS + "ms");
            try (ConsoleTab tab = browser.open(url))
            {
                shouldKeepAGuestInAReloadButNotInACopy(tab.page);
                shouldKeepTheSeatOfAPageThatWasLeft(tab, url);
                shouldReturnToTheSeatByALinkedAddress(tab);
            }
        }
    }

    private static void shouldKeepAGuestInAReloadButNotInACopy(final Page page) throws IOException
    {
        final String bundle = Files.readString(ROOT.resolve("client/typescript/bundle/muster-client.js"));
        final Object account = page.evaluate(CONNECT, bundle);
        try (Page copy = page.waitForPopup(() -> page.evaluate("() => void open(location.href)")))
        {
            copy.locator("#guest").waitFor();
            assertNotEquals(account, copy.evaluate(CONNECT, bundle));
        }

        page.reload();

        assertEquals(account, page.evaluate(CONNECT, bundle));
    }

    private static void shouldKeepTheSeatOfAPageThatWasLeft(final ConsoleTab tab, final String url)
    {
        tab.enter("name", "Ann").click("#create").expect("#notice", "Ann has arrived");
        tab.page.navigate("about:blank");
        Await.delay(5 * GENERAL_GRACE_MS);

        tab.page.navigate(url);

        tab.page.locator("#leave").waitFor();
    }

    private static void shouldReturnToTheSeatByALinkedAddress(final ConsoleTab tab)
    {
        tab.page.locator("#link").waitFor();
        submitAddress(tab.check("link"), "#link").expect("#notice", "Your address is linked");
        tab.page.evaluate("() => [localStorage, sessionStorage].forEach(it => it.clear())");
        tab.page.reload();

        submitAddress(tab, "#return").page.locator("#leave").waitFor();
        tab.page.reload();

        tab.page.locator("#leave").waitFor();
        tab.expect("#things", "You have");
        assertFalse(tab.page.isVisible("#link"));
    }

    private static ConsoleTab submitAddress(final ConsoleTab tab, final String form)
    {
        tab.page.fill(form + " [name=email]", "ann@example.com");
        tab.page.fill(form + " [name=password]", "long-enough-password");
        return tab.click(form + " button");
    }
}
