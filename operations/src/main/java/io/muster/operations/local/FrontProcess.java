package io.muster.operations.local;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The process {@code front-N}, which runs the nodes {@code session-N} and {@code game-N}. */
public final class FrontProcess
{
    /** The name on the command line. */
    public static final String WORD = "front";

    /** The settings of the game node that have another name in the file of the process. */
    private static final Map<String, String> OF_GAME = Map.of(
        "node.id", "front.gameId",
        "node.statusPort", "front.gameStatusPort",
        "node.eventPort", "front.gameEventPort",
        "node.playPort", "front.gamePlayPort",
        "capture.dir", "front.gameCaptureDir");

    private FrontProcess()
    {
    }

    /** Returns a regular expression for the words of the kinds that a front process runs. */
    public static String kindWords()
    {
        return Stream.of(ProcessKind.values()).filter(FrontProcess::runs).map(ProcessKind::word)
            .collect(Collectors.joining("|"));
    }

    /** True if a front process can run a node of a kind. */
    public static boolean runs(final ProcessKind kind)
    {
        return kind == ProcessKind.SESSION || kind == ProcessKind.GAME;
    }

    /** Returns the name of the process that would run a node. */
    public static String nameOf(final int number)
    {
        return WORD + "-" + number;
    }

    /** As {@link ProcessKind#jvmFlags}, with the memory of both nodes. */
    static List<String> jvmFlags()
    {
        return JvmCommandLine.quickStart("-Xms128m", "-Xmx512m", "-XX:MaxDirectMemorySize=512m", "-XX:-UsePerfData");
    }

    /** Returns the settings of the process, from those of its nodes. */
    static Map<String, String> settings(final Map<String, String> session, final Map<String, String> game)
    {
        final Map<String, String> all = new LinkedHashMap<>(session);
        game.forEach((name, value) -> all.put(OF_GAME.getOrDefault(name, name), value));
        return all;
    }
}
