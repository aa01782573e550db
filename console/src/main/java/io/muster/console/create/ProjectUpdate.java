package io.muster.console.create;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Moves a project to this Muster. It replaces only texts that {@code muster new} has written, so the author's files
 * keep their layout, their encoding and their line ends.
 */
final class ProjectUpdate
{
    private static final Pattern VERSION =
        Pattern.compile("(<muster\\.version>|io\\.muster:" + MusterFiles.API + ":)\\d[\\w.-]*");
    private static final Pattern SDK = Pattern.compile("\"@muster/client\": \"file:\\.\\./lib/muster-client-[^\"]*\"");

    private final Map<String, String> changed = new LinkedHashMap<>();
    private final Path root;
    private final MusterFiles muster;

    ProjectUpdate(final Path root, final MusterFiles muster)
    {
        this.root = root;
        this.muster = muster;
    }

    /**
     * Returns the files of the author that have changed. After a failure, another run completes the work.
     *
     * @throws CodedException PROJECT_TOO_OLD, or OPTION_INVALID if no build file names the game API. Nothing has
     *                        changed then.
     */
    List<String> run() throws IOException
    {
        if (Files.exists(root.resolve("lib/" + MusterFiles.API + ".jar")))
        {
            throw ErrorCode.PROJECT_TOO_OLD.exception(root + " has the layout of a release before 0.5, with lib/" +
                MusterFiles.API + ".jar");
        }
        boolean namesApi = false;
        for (final String file : buildFiles())
        {
            namesApi |= VERSION.matcher(
                edit(file, (text) -> VERSION.matcher(text).replaceAll("$1" + muster.version))).find();
        }
        if (!namesApi || !MusterFiles.areIn(root))
        {
            throw ErrorCode.OPTION_INVALID.exception(root + " needs the game API in lib, and a build file with " +
                "<muster.version> or with io.muster:" + MusterFiles.API + ":VERSION, as `muster new` writes them");
        }
        final String dependency = "\"@muster/client\": \"file:../lib/" + muster.sdkName() + "\"";
        final boolean hasSdk =
            edit("web/package.json", (text) -> SDK.matcher(text).replaceFirst(dependency)).contains(dependency);

        muster.writeApi(root);
        if (hasSdk)
        {
            muster.writeSdk(root);
        }
        if (Files.isDirectory(root.resolve(MusterFiles.GODOT_ADD_ON)))
        {
            muster.writeGodotAddOn(root);
        }
        for (final Map.Entry<String, String> it : changed.entrySet())
        {
            MusterFiles.write(root.resolve(it.getKey()), it.getValue().getBytes(ISO_8859_1));
        }
        muster.deleteOthers(root);
        return List.copyOf(changed.keySet());
    }

    /** Those of the project, and of its modules. */
    private List<String> buildFiles()
    {
        return Stream.concat(Stream.of("pom.xml", "build.gradle", "build.gradle.kts", "gradle/libs.versions.toml"),
            Stream.of(Objects.requireNonNullElse(root.toFile().list(), new String[0])).sorted()
            .filter((module) -> !MusterFiles.areIn(root.resolve(module)))
            .flatMap((module) -> Stream.of(module + "/build.gradle", module + "/build.gradle.kts"))).toList();
    }

    /** Returns the new text of a file, or an empty text if there is no such file. */
    private String edit(final String file, final UnaryOperator<String> change) throws IOException
    {
        if (!Files.isRegularFile(root.resolve(file)))
        {
            return "";
        }
        final String text = Files.readString(root.resolve(file), ISO_8859_1);
        final String edited = change.apply(text);
        if (!edited.equals(text))
        {
            changed.put(file, edited);
        }
        return edited;
    }
}
