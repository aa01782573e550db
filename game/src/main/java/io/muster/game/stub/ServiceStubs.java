package io.muster.game.stub;

import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.game.runner.ContextLoaders;
import io.muster.game.runner.ServiceMethod;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Notice;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods that players may call, and their types. The console calls {@link #of} by reflection. */
public final class ServiceStubs
{
    static final String HEADING = "Written by `muster generate`. Generate it again when a service changes its types.";

    /** By the name of the service. */
    final Map<String, List<ServiceMethod>> services;
    final List<Class<?>> notices;

    /** The records and enums, each with a name that no other has. */
    final Map<Class<?>, String> names = new LinkedHashMap<>();

    private ServiceStubs(final ServiceSet set)
    {
        services = set.methods().stream().filter(ServiceMethod::isForPlayers).collect(Collectors.groupingBy(
            (it) -> it.label().substring(0, it.label().indexOf('.')), TreeMap::new, Collectors.toList()));
        notices = set.with(Notice.class);
        notices.forEach(this::add);
        services.values().stream().flatMap(List::stream).forEach((it) ->
        {
            it.parameters().values().forEach(this::add);
            add(it.result());
        });
    }

    /**
     * Returns the source for the services of a jar, or an empty text if it has none for players.
     *
     * @param language TypeScript, CSharp, GdScript or Java.
     */
    public static String of(final Path jar, final String language)
    {
        try (JarFile file = new JarFile(jar.toFile()))
        {
            if (file.getEntry(ServiceSet.INDEX) == null)
            {
                return "";
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        try (JarVersion version = JarVersion.of(new GameJar(jar).types().get(0)))
        {
            return of(version, language);
        }
    }

    /** Does the same for a version that is loaded. */
    public static String of(final JarVersion version, final String language)
    {
        return ContextLoaders.call(
            version, () -> new ServiceStubs(version.services()).sourceIn(language));
    }

    private String sourceIn(final String language)
    {
        return services.isEmpty() && notices.isEmpty() ? "" : switch (language)
        {
            case "TypeScript" -> new TypeScriptStubs(this).source();
            case "CSharp" -> new CSharpStubs(this).source();
            case "GdScript" -> new GdScriptStubs(this).source();
            default -> new JavaStubs(this).source();
        };
    }

    private void add(final Type type)
    {
        if (type instanceof ParameterizedType generic)
        {
            Stream.of(generic.getActualTypeArguments()).forEach(this::add);
        }
        else if (type instanceof Class<?> named && (named.isRecord() || named.isEnum()) && !names.containsKey(named))
        {
            final List<String> taken = services.keySet().stream().map((it) -> pascalOf(it) + "Service").toList();
            String name = named.getSimpleName();
            while (names.containsValue(name) || taken.contains(name) ||
                name.matches("Notices?|Services|Caller|Record|Partial|Promise|List|Map|Task"))
            {
                name += "_";
            }
            names.put(named, name);
            fieldsOf(named).values().forEach(this::add);
        }
    }

    /** Returns the components of a record, and nothing for an enum. */
    static Map<String, Type> fieldsOf(final Class<?> type)
    {
        final Map<String, Type> fields = new LinkedHashMap<>();
        Stream.ofNullable(type.getRecordComponents()).flatMap(Stream::of)
            .forEach((it) -> fields.put(it.getName(), it.getGenericType()));
        return fields;
    }

    static List<String> constantsOf(final Class<?> type)
    {
        return Stream.of(type.getEnumConstants()).map((it) -> ((Enum<?>)it).name()).toList();
    }

    /** Returns {@code int} for an Integer, {@code List} for any list, and so on; an empty text for a named type. */
    String kindOf(final Type type)
    {
        final Class<?> raw = (Class<?>)(type instanceof ParameterizedType generic ? generic.getRawType() : type);
        return names.containsKey(raw) ? "" : MethodType.methodType(raw).unwrap().returnType().getSimpleName();
    }

    static Type argumentOf(final Type type, final int index)
    {
        return ((ParameterizedType)type).getActualTypeArguments()[index];
    }

    /** Returns {@code DailyShop} for {@code daily-shop}, and {@code Claim} for {@code claim}. */
    static String pascalOf(final String name)
    {
        return Stream.of(name.split("-+")).map((it) -> it.substring(0, 1).toUpperCase(Locale.ROOT) + it.substring(1))
            .collect(Collectors.joining());
    }

    /** Returns the texts for the members of a record or the parameters of a method, with a separator between them. */
    static String join(
        final Map<String, Type> members, final String separator, final BiFunction<String, Type, String> text)
    {
        return members.entrySet().stream().map((it) -> text.apply(it.getKey(), it.getValue()))
            .collect(Collectors.joining(separator));
    }
}
