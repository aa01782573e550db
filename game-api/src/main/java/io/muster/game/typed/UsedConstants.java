package io.muster.game.typed;

import io.muster.game.GameType;
import io.muster.game.old.OldJarRule;
import io.muster.game.runner.JarIndex;
import io.muster.game.typed.Constants.Name;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The constants of a game: all that the classes of its project can name, at any depth.
 * <p>
 * Each process must give an object the same name, whichever classes it has initialized so far. So the classes are found
 * in the game's class files, and are read before the first instance starts, while static caches are still empty. A
 * library may also keep constants to itself. These are looked up when a snapshot meets an object of the library.
 */
final class UsedConstants
{
    /** A snapshot copies the objects beyond these limits. */
    private static final int OBJECTS_MAX = 1 << 18;
    private static final int DEPTH_MAX = 12;

    private static final Pattern FIXED = Pattern.compile("Immutable|Unmodifiable|Empty|Singleton|Copies|Arrays\\$");
    private static final Fingerprints FINGERPRINTS = new Fingerprints((object) -> null);

    /** The JDK returns these objects again and again, so a copy of one would differ from the next. */
    private static final class Shared
    {
        static final List<Object> OF_JDK = List.of(List.of(), Stream.empty().toList(), Set.of(), Map.of(),
            Collections.emptyList(), Collections.emptySet(), Collections.emptyMap(), Function.identity());
    }

    private record Named(Object value, Name name, int depth)
    {
    }

    /** False in an old jar, where a collection that can change may be a cache, which differs by process. */
    final boolean entersAllMaps;

    private final Map<Object, Name> names = new IdentityHashMap<>();
    private final Set<Object> inCaches = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<Name, Object> values = new HashMap<>();
    private final Map<Class<?>, Map<Object, Name>> aroundClass = new ConcurrentHashMap<>();
    private final Class<?> game;
    private final Set<String> listed;

    /** @param holders the classes at which the search begins. */
    UsedConstants(final Class<?> game, final List<Class<?>> holders)
    {
        this.game = game;
        entersAllMaps = !OldJarRule.LATE_CONSTANTS.holdsFor(game);
        listed = Set.copyOf(JarIndex.linesOf(game.getClassLoader(), JarIndex.CLASSES));
        final Deque<Named> due = new ArrayDeque<>();
        usedFields(holders).forEach((field) -> due.add(new Named(Constants.valueOf(field), Name.of(field), 0)));
        while (!due.isEmpty() && names.size() < OBJECTS_MAX)
        {
            final Named next = due.remove();
            if (hasIdentity(next.value) && names.putIfAbsent(next.value, next.name) == null)
            {
                values.put(next.name, next.value);
                (next.depth == DEPTH_MAX ? Map.<String, Object>of() : partsOf(next.value))
                    .forEach((step, part) -> due.add(new Named(part, next.name.then(step), next.depth + 1)));
            }
        }
    }

    /** Returns null unless an object is a constant. @param owner the class with the field that has the object. */
    Name nameOf(final Object object, final Class<?> owner)
    {
        Name name = names.get(object);
        name = name != null || object instanceof String ? name : around(object.getClass()).get(object);
        return name != null || object instanceof String ? name : around(owner).get(object);
    }

    /** Returns null for the name of a constant that a library keeps to itself. */
    Object valueOf(final Name name)
    {
        return values.get(name);
    }

    /** True if the search has met an object in a collection that it has not entered. */
    boolean hasSeen(final Object object)
    {
        return inCaches.contains(object);
    }

    /** A restore interns its texts, so a literal needs no name. */
    private static boolean hasIdentity(final Object value)
    {
        return value instanceof String text ? text != new String(text).intern() :
            value != null && !ObjectKind.isValue(value);
    }

    private Set<Field> usedFields(final List<Class<?>> holders)
    {
        final Set<Field> fields = new LinkedHashSet<>(constantsIn(Shared.class).toList());
        final Set<Class<?>> found = new LinkedHashSet<>(holders);
        for (final Deque<Class<?>> due = new ArrayDeque<>(found); !due.isEmpty();)
        {
            final Class<?> type = due.remove();
            relativesOf(type).flatMap(UsedConstants::constantsIn).forEach(fields::add);
            if (isOfProject(type))
            {
                final ClassUses uses = ClassUses.of(type);
                uses.classes().stream().map(this::load).filter((it) -> it != null && isOfGame(it) && found.add(it))
                    .forEach(due::add);
                uses.fields().stream().flatMap(this::constantOfJdk).forEach(fields::add);
            }
        }

        return fields;
    }

    private Map<Object, Name> around(final Class<?> type)
    {
        Map<Object, Name> found = aroundClass.get(type);
        if (found == null)
        {
            found = new IdentityHashMap<>();
            for (final Field field : relativesOf(type).flatMap(UsedConstants::constantsIn).toList())
            {
                found.putIfAbsent(Constants.valueOf(field), Name.of(field));
            }
            aroundClass.put(type, found);
        }

        return found;
    }

    /** Returns a class with the types above and around it. The classes of an old compiler know no nest. */
    private static Stream<Class<?>> relativesOf(final Class<?> type)
    {
        final Set<Class<?>> found = new LinkedHashSet<>();
        for (final Deque<Class<?>> due = new ArrayDeque<>(List.of(type)); !due.isEmpty();)
        {
            final Class<?> next = due.remove();
            if (!next.getModule().isNamed() && next != TypedGame.class && found.add(next))
            {
                Stream.of(next.getSuperclass(), next.isHidden() ? next.getNestHost() : enclosingOf(next))
                    .filter(Objects::nonNull).forEach(due::add);
                due.addAll(List.of(next.getInterfaces()));
            }
        }

        return found.stream().filter((it) -> !it.isHidden());
    }

    private static Class<?> enclosingOf(final Class<?> type)
    {
        try
        {
            return type.getEnclosingClass();
        }
        catch (final LinkageError missing)
        {
            return null;
        }
    }

    private static Stream<Field> constantsIn(final Class<?> type)
    {
        try
        {
            return Stream.of(type.getDeclaredFields()).filter(UsedConstants::isConstant)
                .sorted(Comparator.comparing(Field::getName));
        }
        catch (final LinkageError missing)
        {
            // A field has the class of an optional dependency.
            return Stream.empty();
        }
    }

    private static boolean isConstant(final Field field)
    {
        return Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()) &&
            !field.getType().isPrimitive() && !field.isSynthetic();
    }

    private Stream<Field> constantOfJdk(final String use)
    {
        final Class<?> owner = load(use.substring(0, use.indexOf('/')));
        return owner == null || !owner.getModule().isNamed() ? Stream.empty() : Stream.of(owner.getFields())
            .filter((it) -> use.endsWith("/" + it.getName()) && isConstant(it) && it.trySetAccessible());
    }

    private Class<?> load(final String name)
    {
        try
        {
            return Class.forName(name, false, game.getClassLoader());
        }
        catch (final ClassNotFoundException | LinkageError missing)
        {
            return null;
        }
    }

    /** False for the JDK and the game API. A generated type only lists the classes of the game. */
    private static boolean isOfGame(final Class<?> type)
    {
        return !type.getModule().isNamed() && !type.isArray() && !TypedGameType.class.isAssignableFrom(type) &&
            (type.getProtectionDomain() != GameType.class.getProtectionDomain() ||
            !type.getName().startsWith(GameType.class.getPackageName()));
    }

    /** The compiler of 0.4 has listed no classes, so the package of the game counts too. */
    private boolean isOfProject(final Class<?> type)
    {
        return isOfGame(type) && ((type.getPackageName() + ".").startsWith(game.getPackageName() + ".") ||
            listed.contains(type.getName().split("\\$", -1)[0]));
    }

    /** Returns the parts of a constant by their steps. The object of a library, such as a parser, is one whole. */
    private Map<String, Object> partsOf(final Object value)
    {
        final Map<String, Object> parts = new LinkedHashMap<>();
        final ObjectKind kind = ObjectKind.of(value, true);
        if (kind == ObjectKind.RECORD || kind == ObjectKind.OBJECT)
        {
            Stream.of(ObjectFields.of(value.getClass()).fields())
                .filter((it) -> !it.getType().isPrimitive() && (kind == ObjectKind.RECORD || isOfProject(
                it.getDeclaringClass()))).forEach((it) -> parts.put(it.getName(), ObjectFields.valueOf(it, value)));
        }
        else if (!entersAllMaps && mayBeCache(value))
        {
            inCaches.addAll(value instanceof Map<?, ?> map ? map.values() : (Collection<?>)value);
        }
        else if (kind != null)
        {
            final List<?> elements = elementsOf(value);
            for (int i = 0; i < elements.size(); i++)
            {
                parts.put(String.valueOf(i), elements.get(i));
            }
        }

        parts.values().removeIf((it) -> it == null || ObjectKind.isValue(it) && !(it instanceof String));
        return parts;
    }

    private static boolean mayBeCache(final Object value)
    {
        return (value instanceof Map<?, ?> || value instanceof Collection<?>) &&
            !FIXED.matcher(value.getClass().getName()).find();
    }

    private static List<?> elementsOf(final Object value)
    {
        if (value instanceof Map<?, ?> map)
        {
            return inOrder(map.entrySet().stream().map((it) -> Arrays.asList(it.getKey(), it.getValue())).toList())
                .stream().flatMap(List::stream).toList();
        }

        return switch (value)
        {
            case Object[] array -> Arrays.asList(array);
            case Optional<?> it -> it.stream().toList();
            case List<?> _, Deque<?> _ -> new ArrayList<>((Collection<?>)value);
            case Collection<?> all -> inOrder(all);
            case null, default -> List.of();
        };
    }

    /** Leaves out the elements that look alike, since another process may have them in another order. */
    private static <T> List<T> inOrder(final Collection<T> all)
    {
        final Map<Long, List<T>> alike = new TreeMap<>();
        all.forEach((it) -> alike.computeIfAbsent(FINGERPRINTS.of(it), (same) -> new ArrayList<>()).add(it));
        return alike.values().stream().filter((it) -> it.size() == 1).map((it) -> it.get(0)).toList();
    }
}
