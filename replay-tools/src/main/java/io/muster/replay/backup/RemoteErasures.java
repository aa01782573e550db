package io.muster.replay.backup;

import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.ErasureFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The copy of the record of erasures in a bucket. A key has the length of its file and the recipient, so a listing
 * shows what must be sent.
 */
record RemoteErasures(ObjectStore store, BackupKeys keys)
{
    private static final Pattern KEY = Pattern.compile(
        ErasureFiles.NAME + "/(?<file>" + ErasureFiles.FILE_FORM + ")\\.(?<length>\\d{1,18})(\\.(?<to>\\w+)\\.age)?");

    /** @param recipient null for a plain object. */
    private record Copy(String key, long bytes, String file, long length, String recipient)
    {
    }

    private List<Copy> copies()
    {
        return store.list(KEY.asMatchPredicate()).entrySet().stream().<Copy>mapMulti((object, found) ->
        {
            final Matcher key = KEY.matcher(object.getKey());
            if (key.matches())
            {
                found.accept(new Copy(object.getKey(), object.getValue().bytes(), key.group("file"),
                    Long.parseLong(key.group("length")), key.group("to")));
            }
        }).sorted(Comparator.comparingLong(Copy::length)).toList();
    }

    /** Sends the files that have grown, and deletes their earlier copies. */
    void upload(final ErasureFiles files) throws IOException
    {
        final List<Path> local = files.list("");
        final List<Copy> copies = local.isEmpty() ? List.of() : copies();
        for (final Path file : local)
        {
            final byte[] content = Files.readAllBytes(file);
            final String name = file.getFileName().toString();
            final String key = ErasureFiles.NAME + "/" + name + "." + content.length +
                (keys.recipient().isEmpty() ? "" : "." + keys.recipient() + ".age");
            if (copies.stream().noneMatch((it) -> it.key.equals(key)))
            {
                store.put(key, content.length, (target) ->
                {
                    try (OutputStream out = keys.encrypting(target))
                    {
                        out.write(content);
                    }
                });
            }
            copies.stream().filter((it) -> it.file.equals(name) && it.length <= content.length && !it.key.equals(key))
                .forEach((it) -> store.delete(it.key));
        }
    }

    /** Copies the longest form of each file. A lost key must not block the restore of a backup that has another. */
    void download(final ErasureFiles files, final Consumer<String> out) throws IOException
    {
        for (final Copy copy : copies())
        {
            try (InputStream stored = store.read(copy.key, copy.bytes);
                InputStream in = copy.recipient == null ? stored : keys.decrypting(stored, copy.recipient))
            {
                DurableFiles.write(DurableFiles.createDirectories(files.dir()).resolve(copy.file), in::transferTo);
            }
            catch (final CodedException ex)
            {
                if (ex.error() != ErrorCode.CONFIG_MALFORMED)
                {
                    throw ex;
                }
                out.accept("Lacks     the erasures in " + copy.key + ", which need another private key");
            }
        }
    }
}
