package io.muster.console.load;

import io.muster.bots.bot.BotRun;
import io.muster.game.bot.BotScript;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;
import io.muster.server.project.Project;
import org.agrona.CloseHelper;

import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

/** The source file of a {@link BotScript}, compiled with the classes and the libraries of its project. */
public final class BotScriptFile implements AutoCloseable
{
    private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([^;\\s]+)\\s*;");

    private final Path file;
    private final Path classes;
    private URLClassLoader loader;

    public BotScriptFile(final Path file)
    {
        this.file = file.toAbsolutePath().normalize();
        try
        {
            classes = Files.createTempDirectory("muster-bots-");
        }
        catch (final IOException ex)
        {
            throw ErrorCode.BUILD_FAILED.exception("cannot compile " + file + ": " + ex, ex);
        }
    }

    /**
     * Builds the project that has the file, if there is such a project, and then the script.
     *
     * @param out receives the progress and the errors of the compiler.
     * @throws io.muster.node.error.CodedException OPTION_INVALID if the file is no script, or BUILD_FAILED.
     */
    public BotRun load(final Writer out)
    {
        if (!file.toString().endsWith(".java") || !Files.isRegularFile(file))
        {
            throw ErrorCode.OPTION_INVALID.exception("--script: " + file + " is no source file of Java");
        }
        final String name = file.getFileName().toString().replaceFirst("\\.java$", "");
        final String source = TextFile.read(file, TextFile.SMALL_BYTES_MAX, ErrorCode.OPTION_INVALID);
        final Matcher declared = PACKAGE.matcher(source);
        final String prefix = declared.find() ? declared.group(1) + "." : "";
        try
        {
            out.append("Building ").append(name).append(" ...\n").flush();
            final List<Path> classPath = new ArrayList<>(List.of(classes));
            final Optional<Path> root = projectRoot();
            if (root.isPresent())
            {
                classPath.add(build(root.get()));
            }
            compile(source, prefix, classPath, out);
            final URL[] urls = new URL[classPath.size()];
            for (int i = 0; i < urls.length; i++)
            {
                urls[i] = classPath.get(i).toUri().toURL();
            }
            loader = new URLClassLoader(urls, new ApiLoader());
            final Constructor<? extends BotScript> constructor =
                loader.loadClass(prefix + name).asSubclass(BotScript.class).getDeclaredConstructor();
            constructor.setAccessible(true);
            return new BotRun(name, () -> create(constructor));
        }
        catch (final ClassNotFoundException | ClassCastException | NoSuchMethodException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception("--script: " + file + " needs a class " + name +
                " that implements " + BotScript.class.getName() + ", with a constructor without parameters", ex);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.BUILD_FAILED.exception("cannot compile " + file + ": " + ex, ex);
        }
    }

    /** Several processes of bots may run one project, so they build in turn, and each gets a jar of its own. */
    private Path build(final Path root) throws IOException
    {
        final Path target = Files.createDirectories(root.resolve("target"));
        try (FileChannel turn = FileChannel.open(target.resolve("bots.lock"), CREATE, WRITE))
        {
            turn.lock();
            return Project.of(root, target.resolve("bots"), false).build("", classes.resolve("project.jar"));
        }
    }

    /** Only a script below {@code src} belongs to a project, so that no stray {@code pom.xml} above is built. */
    private Optional<Path> projectRoot()
    {
        return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
            .filter((it) -> file.startsWith(it.resolve("src")) && Project.hasBuildFile(it))
            .findFirst();
    }

    private void compile(final String source, final String prefix, final List<Path> classPath, final Writer out)
    {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null)
        {
            throw ErrorCode.JAVA_UNUSABLE.exception("this Java has no compiler, which a bot script needs; use a JDK");
        }
        final Path sources = file.getParent().resolve("../".repeat(prefix.split("\\.", -1).length - 1)).normalize();
        final String libraries = String.join(File.pathSeparator, Stream.concat(
            classPath.stream().map(Path::toString), Stream.of(System.getProperty("java.class.path"))).toList());
        final JavaFileObject unit = new SimpleJavaFileObject(file.toUri(), JavaFileObject.Kind.SOURCE)
        {
            @Override
            public CharSequence getCharContent(final boolean ignoresErrors)
            {
                return source;
            }
        };
        if (!compiler.getTask(out, null, null, List.of("-g", "-proc:none", "-encoding", "UTF-8", "-cp", libraries,
            "-sourcepath", sources.toString(), "-d", classes.toString()), null, List.of(unit)).call())
        {
            throw ErrorCode.BUILD_FAILED.exception("the script does not compile, for the reason above");
        }
    }

    private BotScript create(final Constructor<? extends BotScript> constructor) throws Exception
    {
        Thread.currentThread().setContextClassLoader(loader);
        try
        {
            return constructor.newInstance();
        }
        catch (final InvocationTargetException ex)
        {
            throw ex.getCause() instanceof Exception cause ? cause : ex;
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(loader);
        FileTrees.delete(classes);
    }

    /** Shows a script the JDK, Muster and Agrona, so that the project's other libraries are its own. */
    private static final class ApiLoader extends ClassLoader
    {
        ApiLoader()
        {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(final String name) throws ClassNotFoundException
        {
            return name.startsWith("io.muster.") || name.startsWith("org.agrona.") ?
                BotScript.class.getClassLoader().loadClass(name) : super.findClass(name);
        }
    }
}
