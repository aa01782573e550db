package io.muster.failover.shared;

import io.muster.failover.MusterProcess;
import io.muster.failover.operate.Operator;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the scenarios of the SDK for TypeScript in Node.js. */
@OnSharedCluster
class TypeScriptSdkTest
{
    @TempDir
    private Path folder;

    @Test
    void shouldPassItsScenariosOnRealNodes(final SharedCluster cluster) throws IOException
    {
        final TypeScriptApp app = TypeScriptApp.install(folder, cluster.operator, cluster.tavernJar);

        NodeScripts.serve(MusterProcess.start(app.folder(), List.of(
            "node", "--experimental-websocket", "--test-reporter=tap", "scenarios.mjs", app.sessionUrl())),
            cluster.operator);
    }

    @Test
    void shouldGenerateNoTypesForAGameOfBytes(final SharedCluster cluster)
    {
        final Operator.CommandOutput output =
            cluster.operator.execute("generate " + cluster.puppetJar + " --typescript " + folder);

        assertTrue(output.hasError(ErrorCode.GAME_JAR_UNUSABLE), output::toString);
    }
}
