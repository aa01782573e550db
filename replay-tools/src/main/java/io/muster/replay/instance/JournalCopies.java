package io.muster.replay.instance;

import io.muster.codecs.CaptureWay;
import io.muster.node.capture.CaptureReader;
import io.muster.node.disk.ScratchDirectory;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.collections.Long2ObjectHashMap;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Copies the journals of the newest instances into temporary files, one for each instance and capture. A replay of
 * each instance from the captures would read all of their messages again.
 */
final class JournalCopies implements AutoCloseable
{
    /** In place of the length of a message: the end of the journal, and the end of a copy that has its limit. */
    static final int END = -1;
    static final int CUT = -2;

    private static final int BYTES_MAX = 512 << 20;

    /** The instances by id, the newest first, with their parts in the order of their ticks. */
    final TreeMap<Long, List<CopiedPart>> instances = new TreeMap<>(Comparator.reverseOrder());

    /** By the reason, the number of instances that are not among them. */
    final Map<String, Integer> leftOut = new LinkedHashMap<>();

    /** By capture, the number of its newest files that are read. */
    private final Map<Path, Integer> fileCounts = new LinkedHashMap<>();
    private final Path directory;

    record CopiedPart(Path capture, InstanceList.JournaledInstance found, Path file)
    {
    }

    JournalCopies() throws IOException
    {
        directory = Files.createTempDirectory(ScratchDirectory.ofThisProcess(), "muster-check-");
    }

    /** Chooses instances of some games. It reads further back only while it has too few, and the time has not ended. */
    void choose(final List<Path> captures, final Set<String> games, final int instancesMax, final long endNs)
    {
        for (final Path capture : captures)
        {
            int files = 1;
            InstanceList list;
            do
            {
                files *= 2;
                list = new InstanceList(CaptureReader.ofNewest(capture, files));
            }
            while (files < CaptureReader.fileCount(capture) && System.nanoTime() - endNs < 0 && list.instances()
                .stream().filter((it) -> it.hasBeginning && games.contains(it.game.name())).count() < instancesMax);
            final int number = fileCounts.size();
            fileCounts.put(capture, files);
            list.instances().forEach((it) -> instances.computeIfAbsent(it.id, (id) -> new ArrayList<>())
                .add(new CopiedPart(capture, it, directory.resolve(it.id + "-" + number))));
        }

        final String older = "older than the newest " + instancesMax + (captures.stream()
            .anyMatch((it) -> fileCounts.get(it) < CaptureReader.fileCount(it)) ? "; older files have more" : "");
        int chosen = 0;
        for (final Iterator<List<CopiedPart>> all = instances.values().iterator(); all.hasNext();)
        {
            final List<CopiedPart> parts = all.next();
            parts.sort(Comparator.comparingLong((it) -> it.found.firstTick));
            final String game = gameOf(parts).name();
            final String reason = game.isEmpty() ? "the capture has neither their beginning nor a state" :
                !games.contains(game) ? "the new version has no game " + game :
                chosen++ >= instancesMax ? older : null;
            if (reason != null)
            {
                leftOut.merge(reason, 1, Integer::sum);
                all.remove();
            }
        }
    }

    static RecordedGame gameOf(final List<CopiedPart> parts)
    {
        return parts.stream().map((it) -> it.found.game).filter((it) -> !it.name().isEmpty()).findFirst()
            .orElse(RecordedGame.UNKNOWN);
    }

    /** Writes the files. Each gets an equal share of the space. */
    void copy() throws IOException
    {
        final int bytesMax = BYTES_MAX / Math.max(1, instances.values().stream().mapToInt(List::size).sum());
        for (final Path capture : fileCounts.keySet())
        {
            final Long2ObjectHashMap<DataOutputStream> copies = new Long2ObjectHashMap<>();
            try (CaptureReader reader = CaptureReader.ofNewest(capture, fileCounts.get(capture)))
            {
                for (final CopiedPart part : instances.values().stream().flatMap(List::stream)
                    .filter((it) -> it.capture.equals(capture)).toList())
                {
                    copies.put(part.found.id,
                        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(part.file))));
                }
                while (!copies.isEmpty() && reader.next())
                {
                    copyMessage(reader, copies, bytesMax);
                }
                for (final DataOutputStream out : copies.values())
                {
                    out.writeInt(END);
                    out.flush();
                }
            }
            finally
            {
                CloseHelper.quietCloseAll(copies.values());
            }
        }
    }

    private static void copyMessage(
        final CaptureReader reader, final Long2ObjectHashMap<DataOutputStream> copies, final int bytesMax)
        throws IOException
    {
        final DataOutputStream out =
            reader.direction() == CaptureWay.JOURNAL ? copies.get(reader.captured().peer()) : null;
        if (out != null && out.size() + reader.length() > bytesMax)
        {
            out.writeInt(CUT);
            copies.remove(reader.captured().peer()).close();
        }
        else if (out != null)
        {
            final byte[] message = new byte[reader.length()];
            reader.buffer().getBytes(reader.offset(), message);
            out.writeInt(message.length);
            out.write(message);
        }
    }

    @Override
    public void close()
    {
        IoUtil.delete(directory.toFile(), true);
    }
}
