package io.muster.failover.sdk;

import io.muster.failover.MusterProcess;
import io.muster.failover.operate.Operator;
import io.muster.failover.sdk.declared.DeclaredRun;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Assumptions;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Checks and builds copies of the SDKs outside the checkout, with the generated types of some games. */
public final class Sdks
{
    private static final Path CLIENT = Path.of(System.getProperty("muster.root"), "client");
    private static final int BUILD_S = 900;
    /** Mono, from which Unity's runtime descends. */
    private static final String MONO = System.getenv().getOrDefault("MUSTER_TEST_MONO", "/usr/bin/mono");

    private final Path folder;
    private final Map<String, MusterProcess> builds = new HashMap<>();

    /** Starts the builds side by side, for the programs among npm, dotnet and mono that are given and installed. */
    public Sdks(final Path folder, final Operator operator, final List<Path> jars, final String... programs)
    {
        this(false, folder, operator, jars, programs);
    }

    /** @param lints true to run the linters too, at a low priority, in the time that other tests leave. */
    public Sdks(
        final boolean lints, final Path folder, final Operator operator, final List<Path> jars,
        final String... programs)
    {
        this.folder = folder;
        jars.forEach((jar) ->
            operator.run("generate " + jar + " --typescript " + app() + " --csharp " + folder.resolve("dotnet")));
        final String runtime = List.of(programs).contains("mono") ? "mono" : "";
        Stream.of(programs).filter((it) -> !it.equals("mono") && MusterProcess.isInstalled(it)).forEach((program) ->
            builds.put(program, MusterProcess.start(folder, List.of(
            "nice", "-n", lints ? "10" : "0", "env", "LINT=" + lints, "bash",
            CLIENT.resolve(program.equals("npm") ? "typescript/test/install.sh" : "csharp/Tests~/build.sh").toString(),
            folder.resolve(program).toString(), runtime))));
    }

    public static void assumeMono()
    {
        Assumptions.assumeTrue(Files.isExecutable(Path.of(MONO)), "Mono is not installed");
    }

    /** Returns the folder in which the packed SDK for TypeScript is installed. */
    public Path app()
    {
        return folder.resolve("npm");
    }

    /** Waits for a build. Returns false if its program is not installed. */
    public boolean isBuilt(final String program)
    {
        final MusterProcess build = builds.get(program);
        if (build != null)
        {
            assertEquals(0, build.awaitEnd(BUILD_S).exitStatus(), build::text);
        }
        return build != null;
    }

    /** Returns a driver for each SDK that can run here, and for each transport of C#. */
    public List<Driver> drivers(final LocalCluster cluster)
    {
        final String endpoint = cluster.playerEndpoints().get(0);
        final List<Driver> drivers = new ArrayList<>(List.of(new JavaDriver(endpoint)));
        if (isBuilt("npm"))
        {
            drivers.add(typeScript(webSocketUrl(cluster)));
        }
        if (isBuilt("dotnet"))
        {
            drivers.addAll(List.of(cSharp("cs", "tcp://" + endpoint), cSharp("csws", webSocketUrl(cluster))));
        }
        return drivers;
    }

    private Driver typeScript(final String url)
    {
        return new ProcessDriver("ts", new ProcessBuilder("node", "--no-warnings",
            app().resolve("node-driver.mjs").toString(), url));
    }

    /** Plays the generated games of a jar, and checks the state of each SDK that can run here. */
    public void checkDeclared(final Path jar, final List<Integer> seeds) throws IOException, ClassNotFoundException
    {
        try (URLClassLoader games = new URLClassLoader(new URL[]{ jar.toUri().toURL() });
            Driver ts = isBuilt("npm") ? typeScript("") : null;
            Driver cs = isBuilt("dotnet") ? cSharp("cs", "") : null)
        {
            for (final int seed : seeds)
            {
                final DeclaredRun run = new DeclaredRun(games, seed);
                Stream.of(ts, cs).filter(Objects::nonNull).forEach(run::check);
            }
        }
    }

    /** @param arguments the address of a session node, and for TLS the file of its certificate. */
    public Driver cSharp(final String name, final String... arguments)
    {
        final ProcessBuilder command =
            new ProcessBuilder("dotnet", folder.resolve("dotnet/Muster.Driver.dll").toString());
        command.command().addAll(List.of(arguments));
        return new ProcessDriver(name, command);
    }

    /** As {@link #cSharp}, on Mono. */
    public Driver mono(final String name, final String... arguments)
    {
        final ProcessBuilder command =
            new ProcessBuilder(MONO, folder.resolve("dotnet/mono/Muster.Driver.dll").toString());
        command.command().addAll(List.of(arguments));
        return new ProcessDriver(name, command);
    }

    public static String webSocketUrl(final LocalCluster cluster)
    {
        final NodeSpec node = cluster.nodes(ProcessKind.SESSION).get(0).spec();
        return "ws://" + node.host() + ":" + node.webSocketPort() + "/";
    }
}
