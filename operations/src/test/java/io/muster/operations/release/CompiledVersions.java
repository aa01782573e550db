package io.muster.operations.release;

import io.muster.game.old.JarMark;
import io.muster.game.runner.ServiceSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Bundles that each have one service, from a single run of the compiler. */
final class CompiledVersions
{
    private static final String HEAD = """
        import io.muster.game.*; import io.muster.game.service.*; import io.muster.game.typed.*; import java.util.*;
        import io.muster.game.shared.*; @Service class Shop {
        """;
    private static final Pattern METHOD = Pattern.compile("(\\w+)\\(Call c(.*?)\\) \\{");

    private final Path folder;
    private final List<String> services;

    /** @param services the members of each class. */
    CompiledVersions(final Path folder, final List<String> services) throws IOException
    {
        this.folder = folder;
        this.services = services;
        final List<String> arguments =
            new ArrayList<>(List.of("-proc:none", "-d", "" + folder, "-cp", System.getProperty("java.class.path")));
        for (int i = 0; i < services.size(); i++)
        {
            arguments.add("" + Files.writeString(
                folder.resolve("V" + i + ".java"), "package v" + i + ";" + HEAD + services.get(i) + "}"));
        }
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow()
            .run(System.out, System.err, arguments.toArray(String[]::new)));
    }

    /** The annotation processor takes one project at a time, so this method writes the index and the mark. */
    VersionShapes describe(final String service, final boolean isOld) throws IOException
    {
        final String name = "v" + services.indexOf(service);
        final Path jar = Files.createTempFile(folder, name, ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar)))
        {
            for (final String file : folder.resolve(name).toFile().list())
            {
                out.putNextEntry(new ZipEntry(name + "/" + file));
                Files.copy(folder.resolve(name).resolve(file), out);
            }
            if (!isOld)
            {
                out.putNextEntry(new ZipEntry(JarMark.FILE));
                out.write(JarMark.bytes());
            }
            out.putNextEntry(new ZipEntry(ServiceSet.INDEX));
            out.write(METHOD.matcher(service).results().map((it) -> name + ".Shop " + it.group(1) +
                it.group(2).replaceAll("@\\w+\\(.*?\\) ", "").replaceAll(", \\S+", "") + "\n")
                .collect(Collectors.joining()).getBytes(UTF_8));
        }
        return VersionShapes.of(jar);
    }
}
