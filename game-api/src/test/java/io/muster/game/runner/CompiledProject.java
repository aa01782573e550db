package io.muster.game.runner;

import io.muster.game.Document;
import io.muster.game.Saved;
import io.muster.game.old.JarMark;
import io.muster.game.typed.processor.RulesCompiler;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A project that a test compiles from texts. Its classes are in the unnamed package. */
public record CompiledProject(Path folder)
{
    private static final String IMPORTS =
        "import io.muster.game.*; import io.muster.game.service.*; import io.muster.game.typed.*; import java.util.*; ";

    /** Compiles one file beside the classes of earlier calls. Returns the messages, each after its line and kind. */
    public List<String> compile(final String source) throws IOException
    {
        final Path classes = Files.createDirectories(folder.resolve("classes"));
        final Path file = Files.writeString(folder.resolve("Source.java"), IMPORTS + source);
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null))
        {
            final JavaCompiler.CompilationTask task = compiler.getTask(null, files, messages, List.of("-Werror", "-d",
                classes.toString(), "-cp", classes + File.pathSeparator + System.getProperty("java.class.path")),
                null, files.getJavaFileObjects(file));
            task.setProcessors(List.of(new RulesCompiler()));
            task.call();
        }
        return messages.getDiagnostics().stream()
            .map((it) -> it.getLineNumber() + " " + it.getKind() + " " + it.getMessage(Locale.ROOT)).toList();
    }

    /** Compiles a source that has no error, and returns a loader of the classes. */
    public ClassLoader load(final String source) throws IOException
    {
        assertEquals(List.of(), compile(source).stream().filter((it) -> !it.contains(" NOTE ")).toList());
        return loader();
    }

    /** The loader reads a directory, so it keeps no file open. */
    public ClassLoader loader() throws IOException
    {
        return new URLClassLoader(new URL[]{ folder.resolve("classes").toUri().toURL() }, getClass().getClassLoader());
    }

    /** Compiles a source, and returns a loader like that of a jar without the mark. */
    public ClassLoader loadAsOld(final String source) throws IOException
    {
        load(source);
        return new OldLoader(folder.resolve("classes").toUri().toURL());
    }

    private static final class OldLoader extends URLClassLoader implements JarMark.Loader
    {
        OldLoader(final URL classes)
        {
            super(new URL[]{ classes }, CompiledProject.class.getClassLoader());
        }

        @Override
        public boolean isOld()
        {
            return true;
        }

        @Override
        public boolean lists(final String className)
        {
            return JarIndex.linesOf(this, JarIndex.CLASSES).contains(className);
        }
    }

    static Class<?> classOf(final ClassLoader loader, final String name)
    {
        return (Class<?>)Reflection.call(() -> loader.loadClass(name));
    }

    /** Returns the main document of the collection {@code doc}, or null for null. */
    static Document documentOf(final String text)
    {
        return text == null ? null :
            new Document("doc", Saved.MAIN, 1, new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8)));
    }
}
