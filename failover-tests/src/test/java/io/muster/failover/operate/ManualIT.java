package io.muster.failover.operate;

import io.muster.failover.sdk.GodotProject;
import io.muster.operations.local.PortBlock;
import io.muster.server.page.ManualServer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The site that the module deploy has built. */
@Tag("packages")
@Tag("clusterless")
class ManualIT
{
    private static final Path SITE = DevProject.ROOT.resolve("deploy/target/site").normalize();
    private static final Pattern LINK = Pattern.compile("<(?:a|img)\\b[^>]*? (?:href|src)=\"([^\":]+)\"");

    @BeforeEach
    void assumeSite()
    {
        assumeTrue(Files.isDirectory(SITE), "there is no " + SITE);
    }

    @Test
    void shouldHaveEachPageAndNoDeadLink() throws IOException
    {
        final Set<String> dead = new TreeSet<>();
        for (final String page : pages())
        {
            for (final MatchResult link : LINK.matcher(Files.readString(SITE.resolve(page))).results().toList())
            {
                final URI target = URI.create("/" + page).resolve(link.group(1));
                final Path file = Path.of(SITE + target.getPath().replaceFirst("/$", "/index.html"));
                if (!Files.exists(file) || target.getFragment() != null && !target.getPath().equals("/" + page) &&
                    !Files.readString(file).contains("id=\"" + target.getFragment() + "\""))
                {
                    dead.add(page + ": " + link.group(1));
                }
            }
        }

        assertEquals(Set.of(), dead);
    }

    @Test
    void shouldHaveTheReferenceOfEachApi() throws IOException
    {
        for (final Map.Entry<String, String> member : Map.of(
            "api/game/io/muster/game/Stage.html", "transfer",
            "api/java/io/muster/client/call/CallRefusedException.html", "detail",
            "api/typescript/classes/Client.html", "services",
            "api/csharp/class_muster_1_1_rooms.html", "GameName",
            "godot-api.html", "watch_notices").entrySet())
        {
            assertTrue(Files.readString(SITE.resolve(member.getKey())).contains(member.getValue()), member::toString);
        }
    }

    @Test
    void shouldFindAPageAndFitAPhone() throws IOException
    {
        try (PortBlock ports = PortBlock.claim();
            ManualServer manual = new ManualServer(DevProject.ROOT, ports.port(0));
            Chromium browser = new Chromium())
        {
            final String url = manual.start(Assertions::fail).orElseThrow();
            try (ConsoleTab tab = browser.open(url))
            {
                tab.click("#local-search button").page.fill("#localsearch-input", "leaderboards");
                tab.click("a.result[href*='games/leaderboards']").expect("h1", "Leaderboards");

                tab.page.setViewportSize(390, 800);
                for (final String page : pages())
                {
                    tab.page.navigate(url + page);
                    assertEquals(390, tab.page.evaluate("() => document.documentElement.scrollWidth"), page);
                }
            }
        }
    }

    @Test
    void shouldPassTheLinterAndTheTypeChecker()
    {
        GodotProject.succeed(SITE.resolveSibling("site-build"), List.of("npm", "run", "lint"));
    }

    /** Returns the place of each page of the manual in the site, whether the site has that page or not. */
    private static List<String> pages() throws IOException
    {
        try (Stream<Path> files = Files.walk(DevProject.ROOT.resolve("docs")))
        {
            return Stream.concat(Stream.of("index.md"), files.map((it) -> DevProject.ROOT.relativize(it).toString()))
                .filter((name) -> name.endsWith(".md")).map((name) -> name.replaceFirst("md$", "html")).toList();
        }
    }
}
