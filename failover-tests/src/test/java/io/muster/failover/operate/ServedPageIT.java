package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The page of a new project with the files of an engine, behind a proxy that has the game below {@code /coins/}. */
@Tag("browser")
@Tag("server")
class ServedPageIT
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root")).toAbsolutePath();

    /** A script that sets {@code window.framework} to {@code decoded}, in Brotli. */
    private static final String FRAMEWORK = "G+cA+B0JdszFCuI75qhFesre1BhZgew0DIUcsplkgQdrrD/FfCEB";

    /** Prints its port. It replies to the first six WebSockets with 502, as while the server starts. */
    private static final String PROXY = """
        const http = require('node:http');
        let refusals = 6;
        const forward = ({ url, headers }) =>
            http.get({ host: '127.0.0.1', port: process.argv[1], path: url.slice('/coins'.length), headers })
                .on('error', () => {});
        const proxy = http.createServer((request, reply) => !request.url.startsWith('/coins/') ?
            reply.writeHead(404).end() :
            forward(request).on('response', it => it.pipe(reply.writeHead(it.statusCode, it.headers))));
        proxy.on('upgrade', (request, browser) => {
            browser.on('error', () => {});
            if (!request.url.startsWith('/coins/') || refusals-- > 0) {
                return browser.end('HTTP/1.1 502 Bad Gateway\\r\\n\\r\\n');
            }
            forward(request).on('upgrade', ({ headers }, server, first) => {
                const lines = Object.entries(headers).map(it => it.join(': '));
                browser.write(['HTTP/1.1 101 Switching Protocols', ...lines, '', ''].join('\\r\\n'));
                browser.write(first);
                browser.pipe(server.on('error', () => {})).pipe(browser);
            });
        });
        proxy.listen(0, '127.0.0.1', () => console.log(String(proxy.address().port)));""";

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldRunAnIsolatedPageWithABrotliScriptAtADeepLink() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        createProject();
        try (PortBlock ports = PortBlock.claim(); OperatedServer server = new OperatedServer(folder))
        {
            server.start("--first-port " + ports.port(0) + " my-game").awaitReady();
            final Process proxy = new ProcessBuilder("node", "-e", PROXY, String.valueOf(ports.port(34)))
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
            try (Chromium browser = new Chromium(); ConsoleTab tab =
                browser.open("http://127.0.0.1:" + proxy.inputReader().readLine() + "/coins/room/k7xq2m"))
            {
                assertEquals("decoded", tab.page.evaluate("() => window.framework"));
                assertEquals(true, tab.page.evaluate("() => crossOriginIsolated && !!new SharedArrayBuffer(8)"));
                assertEquals("gzip", tab.page.evaluate(
                    "async () => (await fetch('js/main.js')).headers.get('Content-Encoding')"));
                assertEquals(404, tab.page.evaluate("async () => (await fetch('levels/first')).status"));
                tab.enter("name", "Ann").click("#create").expect("#notice", "Ann has arrived");

                tab.page.reload();

                tab.page.locator("#leave").waitFor();
                assertEquals(true, tab.page.evaluate("() => crossOriginIsolated && framework === 'decoded'"));
            }
            finally
            {
                proxy.destroy();
            }
        }
    }

    private void createProject() throws IOException
    {
        final MusterProcess created = MusterProcess.start(folder, MusterProcess.inShell(
            "export JAVA_TOOL_OPTIONS='-Dmuster.root=" + ROOT + "'", "new", "my-game")).awaitEnd(Operator.COMMAND_S);
        assertEquals(0, created.exitStatus(), created::text);
        final Path page = folder.resolve("my-game/web/public");
        Files.write(page.resolve("a.framework.js.br"), Base64.getDecoder().decode(FRAMEWORK));
        Files.writeString(page.resolve("index.html"), Files.readString(page.resolve("index.html"))
            .replace("</main>", "</main><script src='a.framework.js.br'></script>"));
        Files.writeString(page.resolve("_headers"),
            "/*\n  Cross-Origin-Opener-Policy: same-origin\n  Cross-Origin-Embedder-Policy: require-corp\n");
    }
}
