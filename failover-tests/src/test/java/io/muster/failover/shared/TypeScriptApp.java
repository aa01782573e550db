package io.muster.failover.shared;

import io.muster.console.local.NodeSpec;
import io.muster.console.local.ProcessKind;
import io.muster.failover.MusterProcess;
import io.muster.failover.operate.Operator;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A project outside the checkout with the packed SDK for TypeScript, and the types of the game Tavern. */
public record TypeScriptApp(Path folder, String sessionUrl)
{
    private static final Path SCRIPT = Path.of(System.getProperty("muster.root"), "client/typescript/test/install.sh");
    private static final int INSTALL_S = 600;

    /** Checks, packs and installs the SDK below an empty folder. Without npm the test is skipped. */
    public static TypeScriptApp install(final Path parent, final Operator operator, final Path tavernJar)
    {
        MusterProcess.assumeInstalled("npm");
        final Path app = parent.resolve("app");
        operator.run("generate " + tavernJar + " --typescript " + app);
        final MusterProcess install =
            MusterProcess.start(parent, List.of("bash", SCRIPT.toString(), app.toString())).awaitEnd(INSTALL_S);
        assertEquals(0, install.exitStatus(), install::text);

        final NodeSpec node = operator.cluster().nodes(ProcessKind.SESSION).get(0).spec();
        return new TypeScriptApp(app, "ws://" + node.host() + ":" + node.webSocketPort() + "/");
    }
}
