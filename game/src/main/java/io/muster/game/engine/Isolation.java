package io.muster.game.engine;

import io.muster.node.platform.FileModes;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses the files that an engine server can reach. It writes only its home, and reads its build and the installed
 * programs. Among those programs it lacks what other users of the machine lack, since it runs as the user of the node.
 * One thread at a time.
 */
final class Isolation
{
    private static final List<String> WHOLE = List.of("/bin", "/sbin", "/lib", "/lib32", "/lib64", "/proc", "/sys",
        "/usr/bin", "/usr/sbin", "/usr/lib", "/usr/lib32", "/usr/lib64", "/usr/libexec", "/usr/share", "/nix/store");
    private static final List<String> SEARCHED = List.of("/etc", "/opt", "/usr/local");
    private static final List<String> DEVICES =
        List.of("/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom");
    /** Levels of a folder that are searched for private files. The way to the node's own files is searched whole. */
    private static final int LEVELS = 3;

    private final Map<Path, List<String>> partsByFolder = new HashMap<>();
    private final List<Path> ofNode;

    /** @param ofNode files and folders of the node, which no server reads whatever their modes. */
    Isolation(final List<Path> ofNode)
    {
        this.ofNode = ofNode.stream().map(Isolation::real).toList();
    }

    /** Returns the words that go before a command, and isolate it. */
    List<String> prefixOf(final List<String> command, final Path build, final Path home)
    {
        final Path java = Path.of(System.getProperty("java.home"));
        final List<String> words = new ArrayList<>(List.of(java.resolve("bin/java").toString(), "-Xmx16m",
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "--enable-native-access=ALL-UNNAMED",
            "-cp", ownClasses(), Landlock.class.getName(), build.toString()));
        words.addAll(WHOLE);
        Stream.of(SEARCHED.stream().map(Path::of), Stream.of(java), installations(command.getFirst()), named(command))
            .flatMap(Function.identity()).map(Isolation::real).distinct()
            .filter((it) -> !it.toString().equals("/usr") && it.getParent() != null)
            .filter((it) -> WHOLE.stream().noneMatch(it::startsWith) && ofNode.stream().noneMatch(it::startsWith))
            .forEach((it) -> words.addAll(partsByFolder.computeIfAbsent(it, (top) -> readableParts(top, LEVELS))));
        words.addAll(List.of(Landlock.END, home.toString()));
        words.addAll(DEVICES);
        // The shell finds the program, or says that it is missing.
        words.addAll(List.of(Landlock.END, ServerProcess.SHELL, "-c", "exec \"$@\"", "engine-server"));
        return words;
    }

    private static String ownClasses()
    {
        try
        {
            return Path.of(Landlock.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
        }
        catch (final URISyntaxException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** Returns the folders of the program and of the variables. The libraries of a program lie beside its bin. */
    private static Stream<Path> installations(final String program)
    {
        final Stream<Path> ofProgram = Stream.concat(Stream.of(Path.of(program)), variable("PATH")
            .map((it) -> it.resolve(program))).filter((it) -> it.isAbsolute() && Files.isRegularFile(it)).limit(1)
            .map((it) -> real(it).getParent());

        return Stream.concat(ofProgram,
            Stream.of("PATH", "LD_LIBRARY_PATH", "JAVA_HOME", "DOTNET_ROOT").flatMap(Isolation::variable))
            .map((it) -> it.endsWith("bin") && !it.getParent().equals(Path.of(System.getProperty("user.home"))) ?
            it.getParent() : it);
    }

    private static Stream<Path> variable(final String name)
    {
        return Stream.of(Objects.requireNonNullElse(System.getenv(name), "").split(":"))
            .filter((it) -> it.startsWith("/")).map(Path::of);
    }

    /** Returns the folders that the arguments name, and those of their files, since libraries lie beside a program. */
    private static Stream<Path> named(final List<String> command)
    {
        return command.stream().skip(1).flatMap((word) -> Stream.of(word.split("[=:]")))
            .filter((it) -> it.startsWith("/") && !it.startsWith("//")).map(Path::of)
            .flatMap((it) -> Files.isDirectory(it) ? Stream.of(it) : Stream.of(it, it.getParent()))
            .filter((it) -> !isPrivate(it));
    }

    /** Returns a path, or its parts without the private ones. Landlock has no rule that denies. */
    private List<String> readableParts(final Path path, final int levels)
    {
        final List<String> whole = List.of(path.toString());
        final boolean leadsToNode = ofNode.stream().anyMatch((it) -> it.startsWith(path));
        final File[] children = levels > 0 || leadsToNode ? path.toFile().listFiles() : null;
        if (children == null)
        {
            return leadsToNode ? List.of() : whole;
        }

        final List<String> parts = new ArrayList<>();
        boolean isWhole = true;
        for (final Path child : Stream.of(children).map(File::toPath).toList())
        {
            if (Files.isSymbolicLink(child))
            {
                // A rule for a link opens its target, such as that of resolv.conf.
                if (Files.isRegularFile(child) && !isPrivate(child) &&
                    ofNode.stream().noneMatch(real(child)::startsWith))
                {
                    parts.add(child.toString());
                }
                continue;
            }
            final List<String> ofChild = ofNode.contains(child) || isPrivate(child) ? List.of() :
                Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS) ? readableParts(child, levels - 1) :
                List.of(child.toString());
            isWhole &= ofChild.equals(List.of(child.toString()));
            parts.addAll(ofChild);
        }
        return isWhole && !leadsToNode ? whole : parts;
    }

    private static boolean isPrivate(final Path path)
    {
        try
        {
            return FileModes.of(path).charAt("rwxrwx".length()) != 'r';
        }
        catch (final IOException unreachable)
        {
            return true;
        }
    }

    private static Path real(final Path path)
    {
        try
        {
            return path.toRealPath();
        }
        catch (final IOException missing)
        {
            return path.toAbsolutePath().normalize();
        }
    }
}
