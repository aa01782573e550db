package io.muster.operations.release;

import io.muster.codecs.match.TextHash;
import io.muster.game.Config;
import io.muster.game.Saved;
import io.muster.game.old.JarMark;
import io.muster.game.runner.KotlinForms;
import io.muster.game.runner.Names;
import io.muster.game.runner.ServiceMethod;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.Job;
import io.muster.game.service.Notice;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.game.shared.Listed;
import io.muster.game.typed.Max;
import io.muster.game.typed.Range;
import io.muster.game.typed.TypedGameType;
import io.muster.operations.release.Declared.Sort;
import io.muster.operations.release.ValueShape.ShapePart;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Describes a bundle by reflection. It initializes no class, so the code of a game never runs in the admin API, and a
 * version whose code hangs can still be rolled back.
 */
final class BundleClasses extends ClassLoader
{
    private static final String CLASS = ".class";
    private static final String CONFIG = "muster/config/";
    /** The types of a typed game are a constant of its generated class: a tag, two bytes of length, and the text. */
    private static final Pattern GAME_TYPES = Pattern.compile("(?s)\\x01(.)(.)(type \\P{Cntrl}*)?record 3 state - ");

    private final VersionShapes shapes = new VersionShapes();
    /** The records that enclose the type that is being described. */
    private final Set<Class<?>> enclosing = new HashSet<>();
    private final JarFile jar;

    BundleClasses(final JarFile jar)
    {
        super(Saved.class.getClassLoader());
        this.jar = jar;
    }

    VersionShapes describe() throws ReflectiveOperationException
    {
        shapes.isOld = !JarMark.isIn(jar);
        for (final JarEntry entry : jar.stream().filter((it) -> !it.isDirectory()).toList())
        {
            final String path = entry.getName();
            if (path.startsWith(CONFIG))
            {
                shapes.configs.put(path.substring(path.indexOf('/') + 1), text(path, UTF_8));
                continue;
            }
            shapes.codeChecksum += TextHash.mix(TextHash.of(path) + entry.getCrc());
            if (path.endsWith(CLASS) && !path.startsWith("META-INF/") && !path.startsWith("muster/page/"))
            {
                addClass(path.substring(0, path.length() - CLASS.length()).replace('/', '.'), text(path, ISO_8859_1));
            }
        }
        for (final String line : text(ServiceSet.INDEX, UTF_8).lines().filter((it) -> it.contains(" ")).toList())
        {
            final List<String> words = List.of(line.split(" "));
            Stream.of(loadClass(words.get(0)).getDeclaredMethods())
                .filter((it) -> it.getName().equals(words.get(1)) && it.getParameterCount() == words.size() - 1)
                .forEach((it) -> addMethod(it, words.subList(2, words.size())));
        }
        return shapes;
    }

    /** A jar without services has no index, so the records are found by the annotations that their files name. */
    private void addClass(final String name, final String file) throws ClassNotFoundException
    {
        if (!file.contains("io/muster/game/"))
        {
            // Most classes are those of libraries.
            return;
        }
        final Matcher types = GAME_TYPES.matcher(file);
        // The pattern is slow.
        if (file.contains("record 3 state - ") && types.find() &&
            loadClass(name).getSuperclass() == TypedGameType.class)
        {
            final Type game = ((ParameterizedType)loadClass(name).getGenericSuperclass()).getActualTypeArguments()[0];
            shapes.games.put(((Class<?>)game).getSimpleName(), new String(file.getBytes(ISO_8859_1), types.end(2),
                types.group(1).charAt(0) << Byte.SIZE | types.group(2).charAt(0), UTF_8));
        }
        if (Stream.of(Saved.class, Notice.class, Config.class).noneMatch((it) -> file.contains(it.descriptorString())))
        {
            return;
        }
        final Class<?> type = loadClass(name);
        final String oldest = Names.of(type).get(0);
        final Saved saved = type.getAnnotation(Saved.class);
        final Config config = type.getAnnotation(Config.class);
        if (saved != null)
        {
            shapes.savedClasses.put(name, file);
            Stream.of(type.getRecordComponents()).filter((it) -> it.isAnnotationPresent(Listed.class)).forEach((it) ->
                shapes.listed.computeIfAbsent(nameOf(saved.value(), oldest), (same) -> new ArrayList<>())
                .add(it.getName()));
            shapes.declared.add(new Declared(Sort.DOCUMENT, List.of(nameOf(saved.value(), oldest)), saved.version(),
                mark(), shapeOf(type, true), null));
        }
        if (type.isAnnotationPresent(Notice.class))
        {
            add(Sort.NOTICE, oldest, shapeOf(type, true));
        }
        if (config != null && shapeOf(type, false) != null)
        {
            add(Sort.CONFIG, nameOf(config.value(), oldest), shapeOf(type, false));
        }
    }

    private int mark()
    {
        return shapes.isOld ? 0 : 1;
    }

    private static String nameOf(final String given, final String className)
    {
        return given.isEmpty() ? Names.wordsOf(className) : given;
    }

    private void add(final Sort sort, final String name, final ValueShape value)
    {
        shapes.declared.add(new Declared(sort, List.of(name), 0, mark(), value, null));
    }

    private void addMethod(final Method method, final List<String> parameterNames)
    {
        final Class<?> service = method.getDeclaringClass();
        final List<String> services = new ArrayList<>(Names.of(service).stream().map(Names::wordsOf).toList());
        services.set(
            services.size() - 1, nameOf(service.getAnnotation(Service.class).value(), service.getSimpleName()));
        final List<String> labels = services.stream()
            .flatMap((prefix) -> Names.of(method, method.getName()).stream().map((it) -> prefix + "." + it)).toList();
        final Parameter[] parameters = method.getParameters();
        final Callable callable = method.getAnnotation(Callable.class);
        final On on = method.getAnnotation(On.class);
        if (callable != null)
        {
            final List<ShapePart> parts = IntStream.range(1, parameters.length).mapToObj((i) -> partOf(parameters[i],
                parameterNames.get(i - 1),
                shapeOf(KotlinForms.withoutWildcards(parameters[i].getParameterizedType()), true))).toList();
            shapes.declared.add(new Declared(
                callable.value() == Callable.Callers.PLAYERS ? Sort.PLAYER_METHOD : Sort.BACKEND_METHOD, labels, 0,
                mark(), ValueShape.of(ValueShape.RECORD, parts),
                shapeOf(ServiceMethod.resultOf(method), true)));
        }
        else if (on != null && on.value() == Hook.TIMER)
        {
            final List<String> names = new ArrayList<>(Names.of(parameters[1].getType()));
            Collections.reverse(names);
            shapes.declared.add(
                new Declared(Sort.TIMER, names, 0, mark(), shapeOf(parameters[1].getType(), true), null));
        }
        else if (on != null ? on.value() != Hook.ASKED : method.isAnnotationPresent(Job.class))
        {
            add(on != null ? Sort.HOOK : Sort.JOB, on != null ? on.value().name() : labels.get(0), null);
        }
    }

    /** @param isWhole false for only the public part of balance data, which is null if nothing is public. */
    private ValueShape shapeOf(final Type type, final boolean isWhole)
    {
        if (type instanceof ParameterizedType generic)
        {
            final Type[] arguments = generic.getActualTypeArguments();
            final ValueShape element = shapeOf(arguments[arguments.length - 1], isWhole);
            if (element == null || generic.getRawType() == Optional.class)
            {
                return element == null ? null : element.optional();
            }
            return new ValueShape(((Class<?>)generic.getRawType()).getSimpleName(), null, null,
                arguments.length > 1 ? shapeOf(arguments[0], true) : null, element, false, false);
        }
        final Class<?> raw = type instanceof Class<?> plain ? plain : Object.class;
        if (raw.isRecord())
        {
            return recordOf(raw, isWhole || raw.isAnnotationPresent(Config.Public.class));
        }
        return !isWhole ? null : raw.isEnum() ? ValueShape.of(ValueShape.ENUM, Stream.of(raw.getDeclaredFields())
            .filter(Field::isEnumConstant).map((it) -> partOf(it, it.getName(), null)).toList()) :
            ValueShape.of(MethodType.methodType(raw).unwrap().returnType().getSimpleName(), null);
    }

    private ValueShape recordOf(final Class<?> record, final boolean isWhole)
    {
        if (!enclosing.add(record))
        {
            return isWhole ? new ValueShape(ValueShape.RECURSION, record.getName(), null, null, null, false, false) :
                null;
        }
        final Map<String, Field> fields =
            Stream.of(record.getDeclaredFields()).collect(Collectors.toMap(Field::getName, Function.identity()));
        final List<ShapePart> parts = Stream.of(record.getRecordComponents())
            .map((it) -> partOf(fields.get(it.getName()), it.getName(),
            shapeOf(it.getGenericType(), isWhole || it.isAnnotationPresent(Config.Public.class))))
            .filter((it) -> it.shape() != null).toList();
        enclosing.remove(record);
        final boolean hasDefaults = KotlinForms.defaultsOf(record).isPresent() ||
            Stream.of(record.getDeclaredMethods()).anyMatch((it) ->
            it.getName().equals("initial") && it.getParameterCount() == 0 && Modifier.isStatic(it.getModifiers()));
        return !isWhole && parts.isEmpty() ? null :
            new ValueShape(ValueShape.RECORD, record.getName(), parts, null, null, false, hasDefaults);
    }

    private static ShapePart partOf(final AnnotatedElement element, final String name, final ValueShape shape)
    {
        final Optional<Range> range = Optional.ofNullable(element.getAnnotation(Range.class));
        final Optional<Max> max = Optional.ofNullable(element.getAnnotation(Max.class));
        return new ShapePart(Names.of(element, name), shape, range.map(Range::min).orElse(null),
            range.map(Range::max).orElse(null), max.map(Max::value).orElse(null), max.map(Max::text).orElse(null));
    }

    /** Hides the bundle's own annotations, since reflection would initialize the enums among their values. */
    @Override
    protected Class<?> loadClass(final String name, final boolean resolves) throws ClassNotFoundException
    {
        final Class<?> type = super.loadClass(name, resolves);
        if (type.isAnnotation() && type.getClassLoader() == this)
        {
            throw new ClassNotFoundException(name);
        }
        return type;
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException
    {
        final byte[] file = text(name.replace('.', '/') + CLASS, ISO_8859_1).getBytes(ISO_8859_1);
        if (file.length == 0)
        {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, file, 0, file.length);
    }

    /** Returns an empty text for a file that the bundle lacks. */
    private String text(final String path, final Charset charset)
    {
        final JarEntry entry = jar.getJarEntry(path);
        try (InputStream in = entry == null ? InputStream.nullInputStream() : jar.getInputStream(entry))
        {
            return new String(in.readAllBytes(), charset);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
