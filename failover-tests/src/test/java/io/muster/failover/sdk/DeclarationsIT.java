package io.muster.failover.sdk;

import io.muster.failover.MusterProcess;
import io.muster.failover.operate.Operator;
import io.muster.failover.shared.TavernJar;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** The property test of typed games, with many declarations. The property {@code muster.firstSeed} gives others. */
@Tag("browser")
@Tag("clusterless")
class DeclarationsIT
{
    static final int FIRST_SEED = Integer.getInteger("muster.firstSeed", 1);
    static final List<Integer> SEEDS = IntStream.range(FIRST_SEED, FIRST_SEED + 20).boxed().toList();

    @Test
    void shouldShowEachUserItsViewInEachSdk(@TempDir final Path folder) throws Exception
    {
        MusterProcess.assumeInstalled("npm");
        MusterProcess.assumeInstalled("dotnet");
        final Path jar = TavernJar.writeDeclaredTo(folder, SEEDS);
        final Sdks sdks =
            new Sdks(folder, new Operator(folder), List.of(TavernJar.writeTo(folder), jar), "npm", "dotnet");

        sdks.checkDeclared(jar, SEEDS);
    }
}
