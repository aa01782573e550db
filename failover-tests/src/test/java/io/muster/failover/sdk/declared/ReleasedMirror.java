package io.muster.failover.sdk.declared;

import io.muster.game.typed.wire.Mirror;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HexFormat;

/** The {@link Mirror} of a release. */
public final class ReleasedMirror extends URLClassLoader
{
    private static final Path RELEASES = Path.of(System.getProperty("muster.root"), "game-api/releases");

    /** The newest format of typed games that the release reads. */
    final int formatMax;

    private final Class<?> type;
    private Object mirror;
    private int shownTick;

    public ReleasedMirror(final String commit, final int formatMax) throws IOException, ClassNotFoundException
    {
        super(new URL[]{ RELEASES.resolve(commit).resolve("muster-game-api.jar").toUri().toURL() },
            Mirror.class.getClassLoader());
        this.formatMax = formatMax;
        type = loadClass(Mirror.class.getName());
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
    {
        final Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded :
            name.startsWith("io.muster.") ? findClass(name) : super.loadClass(name, resolve);
    }

    /** Takes a step of a {@link LossyClient}. Returns the tick of a new state, or 0. */
    int execute(final String... words)
    {
        final int before = shownTick;
        switch (words[0])
        {
            case "reset" -> mirror = Members.create(type);
            case "state" -> Members.call(type, mirror, "onState", Integer.parseInt(words[1]), bufferOf(words[2]));
            case "event" -> Members.call(type, mirror, "onEvent", bufferOf(words[1]));
            default -> Members.call(type, mirror, "nextEvent");
        }

        shownTick = (int)Members.call(type, mirror, "tick");
        return shownTick == before ? 0 : shownTick;
    }

    Object state()
    {
        return Members.call(type, mirror, "state");
    }

    private static UnsafeBuffer bufferOf(final String hex)
    {
        return new UnsafeBuffer(HexFormat.of().parseHex(hex));
    }
}
