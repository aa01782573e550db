package io.muster.server.project;

import io.muster.node.version.ZipFiles;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A jar of a project and its libraries. As on a class path the first file counts, and lists of providers add up. */
final class JoinedJar
{
    static final String SERVICES = "META-INF/services/";

    /** The manifest and the signature of a library are not valid for the whole. */
    private static final Pattern OF_ONE_JAR =
        Pattern.compile("META-INF/(MANIFEST\\.MF|[^/]*\\.(SF|DSA|RSA|EC))|(.*/)?module-info\\.class");

    private final Map<String, byte[]> files = new TreeMap<>();

    /** Adds a folder of classes, or a jar. */
    void add(final Path part) throws IOException
    {
        if (Files.isDirectory(part))
        {
            for (final Path file : ProjectBuild.files(part))
            {
                add(part.relativize(file).toString().replace(File.separatorChar, '/'), Files.readAllBytes(file));
            }
        }
        else
        {
            filesOf(part).entrySet().stream().filter((it) -> !OF_ONE_JAR.matcher(it.getKey()).matches())
                .forEach((it) -> add(it.getKey(), it.getValue()));
        }
    }

    private void add(final String path, final byte[] content)
    {
        files.merge(path, content, (first, later) ->
            path.startsWith(SERVICES) ? textOf(Stream.concat(linesOf(first), linesOf(later))) : first);
    }

    /** @param isMultiRelease false makes libraries ignore their classes for newer versions of Java. */
    void write(final Path jar, final boolean isMultiRelease)
    {
        if (isMultiRelease)
        {
            files.put(JarFile.MANIFEST_NAME, "Manifest-Version: 1.0\r\nMulti-Release: true\r\n\r\n".getBytes(UTF_8));
        }
        ZipFiles.writeQuickly(jar, files);
    }

    static Map<String, byte[]> filesOf(final Path jar)
    {
        return ZipFiles.read(jar, (path) -> !path.endsWith("/"), Integer.MAX_VALUE);
    }

    static Stream<String> linesOf(final byte[] text)
    {
        return new String(text, UTF_8).lines().map(String::strip).filter((line) -> !line.isEmpty());
    }

    static byte[] textOf(final Stream<String> lines)
    {
        return lines.map((line) -> line + "\n").collect(Collectors.joining()).getBytes(UTF_8);
    }
}
