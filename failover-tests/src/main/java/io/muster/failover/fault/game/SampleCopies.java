package io.muster.failover.fault.game;

import io.muster.game.GameType;
import io.muster.game.old.JarMark;
import io.muster.game.samples.Arena;
import io.muster.node.version.ZipFiles;
import io.muster.operations.local.ClusterPlan;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Copies the sample games into a jar. There they are own games, which stay on beside the other games of a test. */
public final class SampleCopies
{
    private static final String SERVICES = "META-INF/services/" + GameType.class.getName();
    /** A node would take the classes of this package from its own class path. The other name has the same length. */
    private static final String SAMPLES = "io/muster/game/samples/";
    private static final String COPIES = "io/muster/game/release/";
    /** A jar sees none of the node's codecs, so it brings those of the samples. */
    private static final Pattern USED = Pattern.compile("(" + SAMPLES + "|io/muster/codecs/samples/)[\\w$]+");
    private static final String WORDS = "rude-words-en.txt";
    private static final List<String> ALL =
        List.of("Arena$Type", "ConnectFour$Type", "HeroHall$Type", "Lobby$Type", "RealmType", "TypedArenaType");

    private SampleCopies()
    {
    }

    /** Gives the game nodes of a drill all samples, which its players need beside a deployed project. */
    public static void addTo(final ClusterPlan plan)
    {
        try
        {
            plan.games(writeTo(Files.createDirectories(plan.data().resolve("samples"))).toString());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Writes {@code samples.jar} with all samples into a folder, and returns the file. */
    public static Path writeTo(final Path folder) throws IOException
    {
        final Map<String, byte[]> files = new TreeMap<>();
        addTo(files, ALL);
        files.put(JarMark.FILE, JarMark.bytes());
        try (InputStream words = Arena.class.getResourceAsStream(WORDS))
        {
            files.put(COPIES + WORDS, words.readAllBytes());
        }
        final Path jar = folder.resolve("samples.jar");
        ZipFiles.write(jar, files);
        return jar;
    }

    /** Adds samples to the files of a jar. @param types the names of their classes, such as {@code Arena$Type}. */
    public static void addTo(final Map<String, byte[]> files, final List<String> types) throws IOException
    {
        final StringBuilder services =
            new StringBuilder(new String(files.getOrDefault(SERVICES, new byte[0]), ISO_8859_1));
        for (final String type : types)
        {
            copy(SAMPLES + type, files);
            services.append('\n').append(COPIES.replace('/', '.')).append(type);
        }
        files.put(SERVICES, services.toString().getBytes(ISO_8859_1));
    }

    /** Copies a class of the samples, with all others that it uses. */
    private static void copy(final String name, final Map<String, byte[]> files) throws IOException
    {
        try (InputStream in = Arena.class.getResourceAsStream("/" + name + ".class"))
        {
            final String code = new String(in.readAllBytes(), ISO_8859_1);
            if (files.put(name.replace(SAMPLES, COPIES) + ".class",
                code.replace(SAMPLES, COPIES).getBytes(ISO_8859_1)) == null)
            {
                for (final Matcher used = USED.matcher(code); used.find();)
                {
                    copy(used.group(), files);
                }
            }
        }
    }
}
