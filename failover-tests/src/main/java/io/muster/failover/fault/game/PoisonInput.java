package io.muster.failover.fault.game;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.SessionNode;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.store.StoreFault;
import io.muster.game.GameType;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** A player sends an input from which its game does not return. That room must end, and no other game. */
public final class PoisonInput implements StoreFault
{
    private final String name;
    private final String sentence;
    private final byte defect;
    private Path folder;
    private int players;

    private PoisonInput(final String name, final String sentence, final byte defect)
    {
        this.name = name;
        this.sentence = sentence;
        this.defect = defect;
    }

    public static PoisonInput loop()
    {
        return new PoisonInput("poison-loop", "inputs that loop for ever, in two rooms", PoisonGame.LOOP);
    }

    public static PoisonInput memory()
    {
        return new PoisonInput("poison-memory", "inputs that fill the heap, in two rooms", PoisonGame.MEMORY);
    }

    public static PoisonInput leak()
    {
        return new PoisonInput("poison-leak", "games that fill the heap over many ticks", PoisonGame.LEAK);
    }

    public static PoisonInput exit()
    {
        return new PoisonInput("poison-exit", "an input that ends its game node", PoisonGame.EXIT);
    }

    @Override
    public String name()
    {
        return name;
    }

    @Override
    public String description()
    {
        return sentence;
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        final String classFile = PoisonGame.class.getName().replace('.', '/') + ".class";
        try
        {
            folder = Files.createTempDirectory("muster-poison-");
            final Path jar = folder.resolve("poison.jar");
            try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream in = PoisonGame.class.getResourceAsStream("/" + classFile))
            {
                out.putNextEntry(new JarEntry(classFile));
                in.transferTo(out);
                out.putNextEntry(new JarEntry("META-INF/services/" + GameType.class.getName()));
                out.write(PoisonGame.class.getName().getBytes(StandardCharsets.US_ASCII));
            }
            plan.storing().games(jar + "," + SampleCopies.writeTo(folder));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void release()
    {
        Optional.ofNullable(folder).ifPresent(FileTrees::delete);
    }

    @Override
    public List<String> expectedLogLines()
    {
        final List<String> lines = new ArrayList<>(LoseGameNode.killed().expectedLogLines());
        lines.addAll(List.of("muster: .*instance \\d+ of poison ended .*", "\\s+(at|\\.\\.\\.) .*",
            ".*(StepStopped|ExitCall): .*", "muster: (M0117|M0860) .*",
            // The heap of the standby's node may be full before that of the primary's.
            "muster: M1100 .* of the game poison .*: the copy has failed: \\S+StepStopped: .*",
            "muster: worker \\d+ is no longer stuck", "muster: game-worker-\\d+ does not stop and is abandoned"));
        return lines;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> nodes = cluster.processes().nodes(ProcessKind.GAME);
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = cluster.processes().playerEndpoints().stream().map(SessionNode::of).toList();
        final boolean endsNode = defect == PoisonGame.EXIT;
        final List<Long> endedAfterMs = new ArrayList<>();
        try (Client client = new Client(settings))
        {
            while (endedAfterMs.size() < (endsNode ? 1 : 2))
            {
                endedAfterMs.add(poisonARoom(cluster, client, nodes));
            }
        }
        Await.within(endsNode ? NOTICE_MS : 0, () -> !nodes.stream().allMatch(LocalNode::isAlive));
        final long stopped = nodes.stream().filter((node) -> !node.isAlive()).count();
        if (stopped != (endsNode ? 1 : 0))
        {
            cluster.addViolation(stopped + " game nodes have stopped");
        }
        nodes.forEach(cluster::restartIfStopped);
        return "the poisoned rooms ended after " + endedAfterMs + " ms, and " + stopped + " game nodes stopped";
    }

    /** Returns the time from the input to the end of the room. */
    private long poisonARoom(final FaultyCluster cluster, final Client client, final List<LocalNode> nodes)
    {
        final Player player = client.player(new PlayerListener()
        {
        });
        player.login("Mallory" + defect + "-" + ++players);
        await(client, () -> player.userId() != 0, "the player could not log in");
        player.rooms().create(PoisonGame.NAME);
        await(client, () -> player.instanceId() != 0, "the player got no room");
        await(client, () -> nodes.stream().allMatch((node) -> cluster.counter(node, "instances_alone") == 0),
            "the instances got no standbys");

        final long sentNs = System.nanoTime();
        player.input(new UnsafeBuffer(new byte[]{ defect }), 0, 1);
        await(client, () -> player.instanceId() == 0, "the poisoned room did not end");
        return (System.nanoTime() - sentNs) / 1_000_000;
    }

    private static void await(final Client client, final BooleanSupplier condition, final String otherwise)
    {
        IneffectiveFaultException.unless(Await.within(NOTICE_MS, () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        }), otherwise);
    }
}
