package io.muster.failover.fault.version;

import io.muster.failover.fault.game.SampleCopies;
import io.muster.game.typed.wire.GameShape;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;
import io.muster.operations.cluster.Cluster;
import io.muster.server.project.Project;
import io.muster.server.release.Release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A version with the games of the simulated players, and a typed game whose state differs between the versions.
 *
 * @param shape of the typed game.
 */
public record DrillVersion(Release release, GameShape shape)
{
    static final String TYPED = "probe";

    private static final String SOURCE = """
        import io.muster.game.typed.*;

        @Rules(name = "probe", seatsMax = 4)
        public final class Probe extends TypedGame<Probe.Board>
        {
            static final class Board { %s }
        }
        """;

    /** Builds a project with a service in a new directory. @param fields of the typed game's state. */
    static DrillVersion build(final Path project, final String fields, final String service) throws IOException
    {
        Files.writeString(sourcesOf(project).resolve("Services.java"), service);
        return build(project, fields, List.of("Arena$Type", "ConnectFour$Type"));
    }

    /** Builds a project that also has the sample realm. @param service of the package {@code drill}. */
    public static DrillVersion withRealm(final Path project, final String fields, final String service)
        throws IOException
    {
        Files.writeString(sourcesOf(project).resolve("Services.java"), service);
        return build(project, fields, List.of("Arena$Type", "ConnectFour$Type", "RealmType"));
    }

    /** Deploys a version, and returns evidence. */
    public static String deploy(final Release release, final Cluster cluster)
    {
        release.begin(cluster, "drill", Cluster.arguments()).finish((progress) -> {}).requireDone();
        return release.name() + " deployed";
    }

    private static Path sourcesOf(final Path project) throws IOException
    {
        return Files.createDirectories(project.resolve("src/main/java/drill"));
    }

    private static DrillVersion build(final Path project, final String fields, final List<String> samples)
        throws IOException
    {
        Files.writeString(sourcesOf(project).resolve("Probe.java"), "package drill;\n" + SOURCE.replace("%s", fields));
        Files.writeString(project.resolve("pom.xml"), "<project/>");
        final Path bundle = Project.of(project, project.resolve("target"), false).build("", project.resolve("v.jar"));
        final Map<String, byte[]> files = ZipFiles.read(bundle, (path) -> true, VersionFile.BYTES_MAX);
        SampleCopies.addTo(files, samples);
        ZipFiles.write(bundle, files);
        final Release release = new Release(bundle);
        return new DrillVersion(release, release.shapes().get(TYPED));
    }
}
