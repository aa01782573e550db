package io.muster.operations.local;

import io.muster.node.NodeProgram;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The kinds of processes of a cluster, each with all that the commands know about it. The memory limits suit a machine
 * that runs all of them.
 */
public enum ProcessKind
{
    /** A replica of the master. Masters accept the messages of earlier builds, so a roll begins with them. */
    MASTER(384, ProcessKind.COMPUTED,
        new Numbering(0, List.of(0, 1, 2)), new Service(true, 0), null),

    /** Connects players. */
    SESSION(256, 256,
        new Numbering(10, List.of(3, 4)), new Service(true, 30), new DrainTexts(
            "A session node moves its players to the others.",
            "Move all players of {node} to other session nodes? They keep their seats.",
            "players moved",
            "Its {users} players connect to other session nodes and keep their seats.")),

    /** Runs instances. */
    GAME(256, 256,
        new Numbering(20, List.of(5, 6)), new Service(true, 10), new DrainTexts(
            "A game node takes no new instances or players, and waits until its instances end.",
            "Let the instances of {node} end? It takes no new ones.",
            "instances moved or ended",
            "Its {instances} instances move or are saved; those without a snapshot end, at the latest after --grace.")),

    /** Makes matches. */
    MATCH(256, 128,
        new Numbering(30, List.of(7, 8)), new Service(false, 20), new DrainTexts(
            "A match node hands over its ranges.",
            "Move the tickets of {node} to other match nodes?",
            "tickets and ranges moved",
            "Its tickets move to other match nodes and keep their age.")),
    /** Serves accounts and the store. A roll restarts world nodes before the nodes that send requests to them. */
    WORLD(256, 128,
        new Numbering(40, List.of(9, 10)), new Service(false, 5), new DrainTexts(
            "A world node hands over its slots.",
            "Move the slots of {node} to other world nodes?",
            "slots moved",
            "Its {slots} slots move to other world nodes. Without another one, saves and accounts wait."));

    /** Stands for the direct memory of a kind whose module computes it. */
    private static final int COMPUTED = 0;

    private final int heapMb;
    private final int directMb;
    private final Numbering numbering;
    private final Service service;
    private final DrainTexts drainTexts;

    /**
     * The nodes of a kind in the cluster of {@code up}. Data directories and operators rely on these numbers.
     *
     * @param idBase    is added to the number of a node to give its id.
     * @param portSlots one for each node; see {@link PortBlock#firstPortOf}.
     */
    private record Numbering(int idBase, List<Integer> portSlots)
    {
    }

    /**
     * The part of a kind in the service of a cluster.
     *
     * @param isRequired true if nobody can play without a node of the kind.
     * @param rollRank   a roll restarts the kinds with lower ranks first.
     */
    private record Service(boolean isRequired, int rollRank)
    {
    }

    /**
     * The texts about the drain of a node.
     *
     * @param help       a sentence for {@code --help} that describes the drain.
     * @param question   asks the operator to confirm the drain of <code>{node}</code>.
     * @param progress   follows the number of things that the drain has moved or ended.
     * @param stopEffect describes a stop of the node. A name in braces stands for a number of its status page.
     */
    public record DrainTexts(String help, String question, String progress, String stopEffect)
    {
    }

    ProcessKind(
        final int heapMb,
        final int directMb,
        final Numbering numbering,
        final Service service,
        final DrainTexts drainTexts)
    {
        this.heapMb = heapMb;
        this.directMb = directMb;
        this.numbering = numbering;
        this.service = service;
        this.drainTexts = drainTexts;
    }

    /** Returns the kind with a {@link #word}, or empty if there is none. */
    public static Optional<ProcessKind> ofWord(final String word)
    {
        return Stream.of(values()).filter((kind) -> kind.word().equals(word)).findFirst();
    }

    /** Returns the kinds that register with the master, and are drained before they stop: all but the master. */
    public static List<ProcessKind> registered()
    {
        return Stream.of(values()).filter((kind) -> kind != MASTER).toList();
    }

    /** Returns all kinds in the order in which a roll restarts them. */
    public static List<ProcessKind> inRollOrder()
    {
        return Stream.of(values()).sorted(Comparator.comparingInt((kind) -> kind.service.rollRank)).toList();
    }

    /** Returns the name on the command line, such as {@code master}. */
    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name for sentences, such as {@code masters} or {@code game nodes}. */
    public String plural()
    {
        return this == MASTER ? "masters" : word() + " nodes";
    }

    /**
     * True if a drain only moves the work of such a node to others. The players of the last session node have nowhere
     * to go, and keep their seats only if the node is back soon.
     */
    public boolean onlyHandsOver()
    {
        return this == SESSION || this == MATCH;
    }

    /** True if nobody can play without a node of this kind. */
    public boolean isRequired()
    {
        return service.isRequired;
    }

    /** Returns the texts about a drain, or null for the master, which hands over instead. */
    public DrainTexts drainTexts()
    {
        return drainTexts;
    }

    /** Returns how many nodes of this kind {@code up} starts. */
    public int count()
    {
        return numbering.portSlots.size();
    }

    /** Returns the numbers in the names of the nodes of {@code up}: from 0 for masters, from 1 for others. */
    IntStream numbers()
    {
        return IntStream.range(firstNumber(), firstNumber() + count());
    }

    /** Returns the id that {@code up} gives a node; for a master that is its member id. */
    public int idOf(final int number)
    {
        return numbering.idBase + number;
    }

    int portSlotOf(final int number)
    {
        return numbering.portSlots.get(number - firstNumber());
    }

    private int firstNumber()
    {
        return this == MASTER ? 0 : 1;
    }

    /** Returns the maximum heap in megabytes. Memory outside the heap takes about as much again. */
    int heapMb()
    {
        return heapMb;
    }

    /**
     * Returns JVM flags for a node that shares two cores with the others.
     * <ul>
     * <li>Direct memory of a master: computed from its tables at the limits of a new cluster.</li>
     * <li>No performance data: writing the file causes pauses, and sampling wakes a thread.</li>
     * <li>Exit on out of memory: a node that continues without one of its threads is worse than a stopped one. A game
     * node stops by itself, after it has named the instance.</li>
     * </ul>
     */
    public List<String> jvmFlags()
    {
        return JvmCommandLine.quickStart(
            "-Xms" + heapMb / 4 + "m",
            "-Xmx" + heapMb + "m",
            directMb == COMPUTED ? NodeProgram.memoryFlag(word()) : "-XX:MaxDirectMemorySize=" + directMb + "m",
            "-XX:-UsePerfData",
            this == GAME ? "-XX:-ExitOnOutOfMemoryError" : "-XX:+ExitOnOutOfMemoryError");
    }
}
