package io.muster.failover.operate;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The web console in a browser tab with a session of its own. Closing it fails if a script has failed. */
final class ConsoleTab implements AutoCloseable
{
    private static final int WAIT_MS = 60_000;
    private static final Path IMAGES = Path.of(System.getProperty("muster.root"), "docs", "img");
    private static final String FINDINGS = """
        async () => (await axe.run({ resultTypes: ['violations'] })).violations
            .map(rule => `${rule.id}: ${rule.nodes[0].html} ${rule.nodes[0].failureSummary}`)
            .concat(document.documentElement.scrollWidth > innerWidth ? ['wider than the screen'] : [])""";

    final Page page;
    private final List<String> errors = new ArrayList<>();

    ConsoleTab(final Browser browser, final String url, final String script)
    {
        PlaywrightAssertions.setDefaultAssertionTimeout(WAIT_MS);
        page = browser.newPage(new Browser.NewPageOptions().setViewportSize(1_440, 900));
        page.setDefaultTimeout(WAIT_MS);
        page.onPageError(errors::add);
        page.onConsoleMessage((message) ->
        {
            // Refused requests are logged too, and the tests check those themselves. So is a session of
            // WebTransport whose connection has ended during the handshake.
            if (message.type().equals("error") && !message.text().matches(
                "(Failed to load|WebSocket connection|Failed to establish a connection (?!.*CERTIFICATE)).*"))
            {
                errors.add(message.text());
            }
        });
        page.addInitScript(script);
        page.navigate(url);
    }

    ConsoleTab enter(final String field, final String value)
    {
        page.fill("[name=" + field + "]", value);
        page.press("[name=" + field + "]", "Enter");
        return this;
    }

    ConsoleTab signIn(final String token)
    {
        return enter("token", token).expect(".live", "^\\s*live");
    }

    /** @param address such as {@code nodes/game-1}. */
    ConsoleTab open(final String address)
    {
        page.evaluate("address => { location.hash = '#/' + address; }", address);
        page.locator("nav a[aria-current][href='#/" + address.split("[/?]")[0] + "']").textContent();
        return this;
    }

    /** Waits until an element contains a regular expression. */
    ConsoleTab expect(final String selector, final String text)
    {
        PlaywrightAssertions.assertThat(page.locator(selector).first()).containsText(Pattern.compile(text));
        return this;
    }

    ConsoleTab click(final String selector)
    {
        page.locator(selector).first().click();
        return this;
    }

    ConsoleTab press(final String action, final String target)
    {
        return click("[data-do=" + action + "][data-arg='" + target + "']");
    }

    ConsoleTab choose(final String field, final String value)
    {
        page.selectOption("[name=" + field + "]", value);
        return this;
    }

    Locator confirmation()
    {
        return page.locator("dialog [type=submit]");
    }

    /** Confirms the dialog as soon as its preconditions hold, and waits until the operation is done. */
    ConsoleTab confirm()
    {
        confirmation().click();
        return expectToast(": done");
    }

    ConsoleTab awaitNoDialog()
    {
        PlaywrightAssertions.assertThat(page.locator("dialog")).hasCount(0);
        return this;
    }

    ConsoleTab expectToast(final String text)
    {
        expect(".toast:last-child", text);
        page.evaluate("() => document.querySelectorAll('.toast button').forEach(button => button.click())");
        PlaywrightAssertions.assertThat(page.locator(".toast")).hasCount(0);
        return this;
    }

    /** Changes each value that the page receives from now on. @param reviver as for {@code JSON.parse}. */
    ConsoleTab falsify(final String reviver)
    {
        page.evaluate("""
            () => {
                const parse = JSON.parse;
                JSON.parse = text => parse(text, REVIVER);
                Response.prototype.json = async function () { return JSON.parse(await this.text()); };
            }""".replace("REVIVER", reviver));
        return this;
    }

    /** Checks the page, and with {@code -Dscreenshots} takes one. */
    ConsoleTab inspect(final String name)
    {
        screenshot(name);
        return check(name);
    }

    private void screenshot(final String name)
    {
        if (Boolean.getBoolean("screenshots"))
        {
            page.screenshot(new Page.ScreenshotOptions().setPath(IMAGES.resolve("console-" + name + ".png")));
        }
    }

    /** Checks accessibility and width: wide and light, then narrow and dark. */
    ConsoleTab check(final String name)
    {
        if (page.evaluate("() => typeof axe").equals("undefined"))
        {
            page.evaluate(axeSource() + ";0");
        }
        addFindings(name);
        layOut(390, ColorScheme.DARK);
        addFindings(name + " on a phone");
        if (name.equals("overview"))
        {
            screenshot("phone");
        }
        layOut(1_440, ColorScheme.LIGHT);
        return this;
    }

    private void addFindings(final String name)
    {
        ((List<?>)page.evaluate(FINDINGS)).forEach((finding) -> errors.add(name + ": " + finding));
    }

    private void layOut(final int width, final ColorScheme scheme)
    {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        page.setViewportSize(width, 900);
        page.evaluate("() => new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
    }

    private static String axeSource()
    {
        try (InputStream source = ConsoleTab.class.getResourceAsStream("/axe.min.js"))
        {
            return new String(source.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        page.close();
        assertEquals(List.of(), errors);
    }
}
