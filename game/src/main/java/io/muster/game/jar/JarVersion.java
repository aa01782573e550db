package io.muster.game.jar;

import io.muster.codecs.Keyword;
import io.muster.codecs.leaderboard.ScheduleSpellings;
import io.muster.game.GameType;
import io.muster.game.engine.EngineType;
import io.muster.game.guard.StepChecks;
import io.muster.game.old.JarMark;
import io.muster.game.runner.JarIndex;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Job;
import io.muster.game.service.Service;
import io.muster.node.disk.ScratchDirectory;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;
import org.agrona.CloseHelper;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipFile;

/**
 * The class loader of one version of a jar, which adds {@link StepChecks} to its classes. Equal files have equal
 * checksums on all nodes.
 * <p>
 * The loader hides all classes and resources of the node but the JDK and the {@link ProvidedClasses}. The node's loader
 * still is the parent, since a {@code ServiceLoader} finds some modules of the JDK only there. An old jar, which lacks
 * the {@link JarMark}, runs on the node's libraries, and its calls of Math and of loggers are not redirected.
 */
public final class JarVersion extends URLClassLoader implements JarMark.Loader
{
    static
    {
        registerAsParallelCapable();
    }

    private static final int PRELOADED_MAX = 2_000;

    private final JarFile classes;
    private final long checksum;
    private final long version;
    private final boolean isOld;
    private final boolean releasesSilently;
    private final Set<String> listed;
    private final CreatedGames created;

    private ServiceSet services = ServiceSet.NONE;

    private JarVersion(final File jar) throws IOException
    {
        super(new URL[]{jar.toURI().toURL()}, GameType.class.getClassLoader());
        classes = new JarFile(jar, true, ZipFile.OPEN_READ, Runtime.version());
        isOld = !JarMark.isIn(classes);
        releasesSilently = JarMark.releasesSilently(classes);
        created = new CreatedGames(classes);
        listed = isOld ? Set.copyOf(linesOf(JarIndex.CLASSES)) : Set.of();
        version = VersionFile.versionOf(jar.toPath());
        try (CheckedInputStream in = new CheckedInputStream(new FileInputStream(jar), new CRC32C()))
        {
            checksum = in.transferTo(OutputStream.nullOutputStream()) << Integer.SIZE | in.getChecksum().getValue();
        }
    }

    /**
     * Returns the loader of a private copy of a jar.
     *
     * @param isNew true unless the jar is a version already. The copy then gets the mark, if that is due.
     */
    static JarVersion copyOf(final Path jar, final boolean isNew) throws IOException
    {
        final File copy = File.createTempFile("muster-game-", ".jar", ScratchDirectory.ofThisProcess().toFile());
        copy.deleteOnExit();
        try (ZipFile zip = new ZipFile(jar.toFile()))
        {
            if (isNew && JarMark.isDueFor(zip))
            {
                ZipFiles.writeWith(copy.toPath(), zip, JarMark.FILE, JarMark.bytes());
            }
            else
            {
                Files.copy(jar, copy.toPath(), StandardCopyOption.REPLACE_EXISTING);
            }
            return new JarVersion(copy);
        }
        catch (final IOException ex)
        {
            Files.deleteIfExists(copy.toPath());
            throw ex;
        }
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolves) throws ClassNotFoundException
    {
        // A jar of a release may bring Netty or Vert.x, which the game nodes of that release did not have.
        final boolean isOwnLibrary = (name.startsWith("io.netty.") || name.startsWith("io.vertx.")) &&
            classes.getJarEntry(ProvidedClasses.fileOf(name)) != null;
        if (isOld && !isOwnLibrary || ProvidedClasses.find(ProvidedClasses.fileOf(name)) != null)
        {
            return super.loadClass(name, resolves);
        }
        synchronized (getClassLoadingLock(name))
        {
            final Class<?> loaded = findLoadedClass(name);
            try
            {
                return loaded == null ? getPlatformClassLoader().loadClass(name) : loaded;
            }
            catch (final ClassNotFoundException notOfTheJdk)
            {
                return findClass(name);
            }
        }
    }

    @Override
    public URL getResource(final String name)
    {
        if (isOld)
        {
            return super.getResource(name);
        }
        // A search in all modules of the JDK is slow, so it comes last.
        final URL provided = ProvidedClasses.find(name);
        final URL found = provided == null ? findResource(name) : provided;
        return found == null ? getPlatformClassLoader().getResource(name) : found;
    }

    @Override
    public Enumeration<URL> getResources(final String name) throws IOException
    {
        return isOld ? super.getResources(name) : Collections.enumeration(Stream.of(
            Stream.ofNullable(ProvidedClasses.find(name)), Collections.list(findResources(name)).stream(),
            getPlatformClassLoader().resources(name)).flatMap((urls) -> urls).toList());
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException
    {
        final JarEntry entry = classes.getJarEntry(ProvidedClasses.fileOf(name));
        if (entry == null)
        {
            return super.findClass(name);
        }
        try (InputStream in = classes.getInputStream(entry))
        {
            final byte[] checked = StepChecks.addTo(in.readAllBytes(), !isOld);
            describePackage(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
            return defineClass(name, checked, 0, checked.length, new CodeSource(getURLs()[0], entry.getCodeSigners()));
        }
        catch (final IOException ex)
        {
            throw new ClassNotFoundException(name, ex);
        }
    }

    /** Libraries read their version from their package, which has it from the manifest. */
    private synchronized void describePackage(final String name) throws IOException
    {
        if (getDefinedPackage(name) == null && classes.getManifest() != null)
        {
            definePackage(name, classes.getManifest(), getURLs()[0]);
        }
    }

    /** Returns the loader of a game type; null for one on the class path. */
    public static JarVersion of(final GameType type)
    {
        return EngineType.loaderOf(type) instanceof JarVersion loader ? loader : null;
    }

    /** Returns the name of the version that a game or a game type comes from; 0 for one on the class path. */
    public static long versionOf(final Object gameOrType)
    {
        return EngineType.loaderOf(gameOrType) instanceof JarVersion loader ? loader.version : Keyword.NONE;
    }

    /** Returns the name of the version, as a keyword. */
    public long version()
    {
        return version;
    }

    /** Returns the number by which standbys and saved games name this jar. */
    public long checksum()
    {
        return checksum;
    }

    /** Returns the services of the jar. */
    public ServiceSet services()
    {
        return services;
    }

    /** @throws IllegalArgumentException if a service is not valid. */
    void loadServices()
    {
        services = ServiceSet.load(this, linesOf(ServiceSet.INDEX));
        services.methods().stream().map((it) -> it.method().getAnnotation(Job.class)).filter(Objects::nonNull)
            .forEach((job) -> ScheduleSpellings.parse(job.value(), job.zone()));
    }

    private List<String> linesOf(final String path)
    {
        final JarEntry file = classes.getJarEntry(path);
        try (InputStream in = file == null ? InputStream.nullInputStream() : classes.getInputStream(file))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public boolean isOld()
    {
        return isOld;
    }

    @Override
    public boolean releasesSilently()
    {
        return releasesSilently;
    }

    /** Returns the games of which the code of this jar creates instances. */
    public CreatedGames created()
    {
        return created;
    }

    @Override
    public boolean lists(final String className)
    {
        return listed.contains(className);
    }

    /** Returns the private copy of the jar. */
    public Path file()
    {
        return Path.of(classes.getName());
    }

    /** Loads and verifies the classes in the package of a game type, which would otherwise delay a worker's games. */
    public void preload(final GameType type)
    {
        final String folder = type.getClass().getPackageName().replace('.', '/');
        classes.stream().map(JarEntry::getName).filter((name) -> name.startsWith(folder) && name.endsWith(".class"))
            .limit(PRELOADED_MAX).forEach(this::preload);
    }

    /**
     * Loads and verifies the classes that the games and services of jars can reach, the nearest first.
     * The first use of a large library would otherwise take most of the budget of a step or a call.
     */
    public static void preloadLibraries(final List<GameType> types)
    {
        types.stream().map(JarVersion::of).filter((jar) -> jar != null && !jar.isOld).distinct().forEach((jar) ->
            jar.preloadFrom(Stream.concat(types.stream().filter((type) -> type.getClass().getClassLoader() == jar)
            .map(Object::getClass),
            jar.services.with(Service.class).stream()).map((type) -> ProvidedClasses.fileOf(type.getName())).toList()));
    }

    private void preloadFrom(final List<String> roots)
    {
        final Set<String> found = new HashSet<>(roots);
        final List<String> entries = new ArrayList<>(roots);
        for (int i = 0; i < Math.min(entries.size(), PRELOADED_MAX); i++)
        {
            preload(entries.get(i));
            try (InputStream in = classes.getInputStream(classes.getJarEntry(entries.get(i))))
            {
                ClassFile.read(in).classes().stream().map((name) -> name + ".class")
                    .filter((entry) -> found.add(entry) && classes.getJarEntry(entry) != null).forEach(entries::add);
            }
            catch (final IOException unreadable)
            {
                // The game may never use this class.
            }
        }
    }

    private void preload(final String entry)
    {
        try
        {
            loadClass(entry.replaceFirst("\\.class$", "").replace('/', '.')).getDeclaredMethods();
        }
        catch (final ClassNotFoundException | LinkageError unusable)
        {
            // The game may never use this class.
        }
    }

    /** Closes and deletes the private copy. To be called when no instance needs its classes any more. */
    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(classes, super::close, () -> Files.delete(file()));
    }
}
