package io.muster.failover.compatibility;

import java.io.IOException;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects the names that this build offers to programs. It reads the SDKs as text, so it needs no other compiler. */
record ApiNames(Path root, NameList names)
{
    private static final Pattern JAVA_API = Pattern.compile("io\\.muster\\.(game(\\.(bot|service|shared|web|purchase|" +
        "typed|typed\\.wire))?|client(\\.(?!wire|facet)\\w+)?)\\.[A-Z]\\w+");

    void collect() throws IOException, ClassNotFoundException
    {
        addJava("game-api");
        addJava("client");
        addMatches("typescript sdk", "client/typescript/bundle", ".d.ts",
            "(?m)^\\s*(?:(?:export|declare|readonly|static|get|class|interface|type|function|const) )*(\\w+)");
        addMatches("javascript sdk", "client/typescript/plain", ".ts",
            "(?m)^(?:export \\w+ |    (?:(?:readonly|async|get) )*)(?!if |const )(\\w+)");
        for (final String folder : List.of("client/csharp/Runtime", "client/csharp/Unity"))
        {
            addMatches("csharp sdk", folder, ".cs", "(?m)^ *public [^=({\\n]*?(\\w+)(?:<[\\w, ]+>)?(?: ?[=({;:]|$)");
        }
        addMatches("godot sdk", "client/godot/addons", ".gd",
            "(?m)^(?:@export\\S* |static )?(?:class_name|func|var|signal|const|enum) ([A-Za-z]\\w*)");
        // An idle node does not show all names, such as the metrics of a queue and the routes of a host agent.
        for (final String module : List.of("node", "master", "session", "game", "match", "world", "operations",
            "replay-tools", "admin", "server", "console"))
        {
            addMatches("metric all", module + "/src/main/java", ".java", "\"(muster_\\w+[a-z])\"");
            addMatches("route other", module + "/src/main/java", ".java", "\"(/[a-z]+)\"");
        }
    }

    private void addJava(final String module) throws IOException, ClassNotFoundException
    {
        final Path sources = root.resolve(module).resolve("src/main/java");
        for (final Path file : filesOf(sources, ".java"))
        {
            final String name = sources.relativize(file).toString().replace(".java", "").replaceAll("[/\\\\]", ".");
            if (JAVA_API.matcher(name).matches())
            {
                addType(module, Class.forName(name, false, getClass().getClassLoader()));
            }
        }
    }

    private void addType(final String module, final Class<?> type)
    {
        if (Modifier.isPublic(type.getModifiers()))
        {
            final String name = type.getCanonicalName();
            names.add("type " + module + " " + name.substring(0, name.lastIndexOf('.')), type.getSimpleName());
            Stream.<Member[]>of(type.getMethods(), type.getDeclaredMethods(), type.getDeclaredFields())
                .flatMap(Stream::of).filter((it) -> (it.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0)
                .filter((it) -> !it.isSynthetic() && it.getDeclaringClass().getName().startsWith("io.muster."))
                .forEach((it) -> names.add("member " + module + " " + name, it.getName()));
            Stream.of(type.getDeclaredClasses()).forEach((nested) -> addType(module, nested));
        }
    }

    private void addMatches(final String subject, final String folder, final String suffix, final String regex)
        throws IOException
    {
        for (final Path file : filesOf(root.resolve(folder), suffix))
        {
            Pattern.compile(regex).matcher(Files.readString(file)).results()
                .forEach((match) -> names.add(subject, match.group(1)));
        }
    }

    static List<Path> filesOf(final Path folder, final String suffix) throws IOException
    {
        try (Stream<Path> files = Files.walk(folder))
        {
            return files.filter((file) -> file.toString().endsWith(suffix)).toList();
        }
    }
}
