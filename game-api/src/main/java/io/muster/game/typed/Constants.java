package io.muster.game.typed;

import io.muster.game.runner.ConfigFiles;
import io.muster.game.typed.wire.Shape;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the objects that a game has in {@code static final} fields, or in their lists, arrays and maps. A snapshot
 * names such an object instead of copying it, so {@code item == SWORD} still holds after a move. The records,
 * lists and maps of its balance data are constants too. From feature level 7 on, {@link UsedConstants} finds more.
 */
final class Constants
{
    /** By a top-level class, the constants in it and in its nested classes. */
    private static final ClassValue<Map<Object, Name>> BY_HOST = new ClassValue<>()
    {
        @Override
        protected Map<Object, Name> computeValue(final Class<?> host)
        {
            final Map<Object, Name> names = new IdentityHashMap<>();
            Stream.of(host.getNestMembers()).filter((it) -> !it.getModule().isNamed())
                .flatMap((it) -> Stream.of(it.getDeclaredFields()))
                .filter((it) -> Modifier.isStatic(it.getModifiers()) && Modifier.isFinal(it.getModifiers()))
                .sorted(Comparator.comparing(Field::toString)).forEach((field) -> add(names, field));
            return names;
        }
    };

    /**
     * @param field empty for balance data, whose record is the owner and whose path is the key.
     * @param key   empty for the value of the field itself; otherwise an index, the text of a key, or a path.
     */
    record Name(Class<?> owner, String field, String key)
    {
        static Name of(final Field field)
        {
            return new Name(field.getDeclaringClass(), field.getName(), "");
        }

        /** Returns the name of a part of this constant, which only {@link UsedConstants} can resolve. */
        Name then(final String step)
        {
            return new Name(owner, field, key + "/" + step);
        }

        Object value() throws NoSuchFieldException
        {
            if (key.startsWith("/"))
            {
                throw new NoSuchFieldException(owner.getSimpleName() + "." + field + key);
            }
            if (field.isEmpty())
            {
                return Optional.ofNullable(ConfigFiles.partsOf(owner).get(key))
                    .orElseThrow(() -> new NoSuchFieldException(owner.getSimpleName() + "." + key));
            }

            final Object value = valueOf(owner.getDeclaredField(field));
            return key.isEmpty() ? value : value instanceof Map<?, ?> map ? map.entrySet().stream()
                .filter((it) -> keyOf(it.getKey()).equals(key)).findFirst().map(Map.Entry::getValue).orElse(null) :
                listOf(value).get(Integer.parseInt(key));
        }
    }

    private final Map<Object, Name> names = new IdentityHashMap<>();
    private final Map<Object, Name> configParts = new IdentityHashMap<>();

    /** Null below feature level 7. */
    private final UsedConstants used;

    /** @param holders the game, and the other classes of its package that have constants. */
    Constants(final Stream<Class<?>> holders, final List<Class<?>> configs, final UsedConstants used)
    {
        this.used = used;
        holders.forEach((holder) -> BY_HOST.get(holder.getNestHost()).forEach(names::putIfAbsent));
        configs.forEach((record) ->
            ConfigFiles.partsOf(record).forEach((path, part) -> configParts.put(part, new Name(record, "", path))));
    }

    /** Returns null unless an object is a record, a list or a map of the balance data. */
    Name nameInConfig(final Object object)
    {
        return configParts.get(object);
    }

    /** Returns null unless an object is a constant. @param owner the class with the field that has the object. */
    Name nameOf(final Object object, final Class<?> owner)
    {
        final Name ofConfig = configParts.get(object);
        if (ofConfig != null || used == null)
        {
            return ofConfig != null ? ofConfig : nameInHolders(object);
        }

        final Name name = used.nameOf(object, owner);
        return name != null || used.entersAllMaps ? name : nameInCache(object);
    }

    private Name nameInHolders(final Object object)
    {
        final Name name = names.get(object);
        return name != null ? name : BY_HOST.get(object.getClass().getNestHost()).get(object);
    }

    /** The objects in a list or a map that {@link UsedConstants} has not entered have the names of feature level 6. */
    private Name nameInCache(final Object object)
    {
        final ObjectKind kind = ObjectKind.of(object, true);
        final Name name =
            kind == null || kind == ObjectKind.OBJECT || kind == ObjectKind.RECORD ? nameInHolders(object) : null;
        if (name == null || name.key().isEmpty())
        {
            return null;
        }
        if (!used.hasSeen(object))
        {
            warnOfCache(name);
        }

        return name;
    }

    private static void warnOfCache(final Name name)
    {
        Warnings.add(name.owner().getSimpleName() + "." + name.field(), "is filled while games run, and a state has" +
            " one of its objects. After a move or a takeover that object may be null or another one; fill the" +
            " collection in a static initializer, or build the project with this release");
    }

    Object valueOf(final Name name) throws NoSuchFieldException
    {
        final Object value = used == null ? null : used.valueOf(name);
        if (value != null || used == null || name.field().isEmpty() || name.key().isEmpty() ||
            name.key().startsWith("/"))
        {
            return value != null ? value : name.value();
        }

        final Object whole = new Name(name.owner(), name.field(), "").value();
        final Object part =
            whole instanceof Map<?, ?> || Integer.parseInt(name.key()) < listOf(whole).size() ? name.value() : null;
        if (!used.hasSeen(part))
        {
            warnOfCache(name);
        }

        return part;
    }

    /**
     * Replaces the constants in the final fields of a new state, at any depth. The reader of slots fills the objects in
     * final fields, and would change a constant for all instances.
     *
     * @return the actions that put the constants back.
     */
    List<Runnable> replaceIn(final Object state, final Shape shape)
    {
        final List<Runnable> undo = new ArrayList<>();
        replaceIn(state, shape, false, undo);
        return undo;
    }

    private void replaceIn(final Object owner, final Shape shape, final boolean isInConstant, final List<Runnable> undo)
    {
        for (final Field field : ObjectFields.of(owner.getClass()).fields())
        {
            final Object value = ObjectFields.valueOf(field, owner);
            final Shape.Member member = shape.member(field.getName());
            if (member != null && value != null && Modifier.isFinal(field.getModifiers()) && !ObjectKind.isValue(value))
            {
                final boolean isConstant = isInConstant || isOrHasConstant(value, owner.getClass());
                final Object own = isConstant ? substituteOf(value, field) : value;
                ObjectFields.set(field, owner, own);
                if (nameOf(value, owner.getClass()) != null)
                {
                    undo.add(() -> ObjectFields.set(field, owner, value));
                }

                final Shape inner = member.shape().is(Shape.HIDDEN) ? member.shape().element() : member.shape();
                if (inner.kind() == Shape.ValueKind.RECORD && ObjectKind.ofCopy(own, true) == ObjectKind.OBJECT)
                {
                    replaceIn(own, inner, isConstant, undo);
                }
            }
        }
    }

    private boolean isOrHasConstant(final Object value, final Class<?> owner)
    {
        return nameOf(value, owner) != null || listOf(value).stream()
            .anyMatch((it) -> it != null && ObjectKind.hasFields(it) && nameOf(it, owner) != null);
    }

    private static Object substituteOf(final Object constant, final Field field)
    {
        final ObjectKind kind = ObjectKind.ofCopy(constant, true);
        final Object own = kind == null ? null : switch (kind)
        {
            case OBJECT -> ObjectFields.shallowCopyOf(constant);
            case ARRAY -> Array.newInstance(constant.getClass().getComponentType(), Array.getLength(constant));
            case ENUM_MAP -> ((EnumMap<?, ?>)constant).clone();
            case ENUM_SET -> ((EnumSet<?>)constant).clone();
            case TREE_MAP -> new TreeMap<>((SortedMap<?, ?>)constant);
            case TREE_SET -> new TreeSet<>((SortedSet<?>)constant);
            default -> kind.newCollection();
        };
        return field.getType().isInstance(own) ? own : constant;
    }

    private static void add(final Map<Object, Name> names, final Field field)
    {
        final Object value = field.getType().isPrimitive() ? null : valueOf(field);
        names.putIfAbsent(value, Name.of(field));
        final List<?> list = listOf(value);
        for (int i = 0; i < list.size(); i++)
        {
            names.putIfAbsent(list.get(i), new Name(field.getDeclaringClass(), field.getName(), String.valueOf(i)));
        }

        if (value instanceof Map<?, ?> map)
        {
            map.keySet().stream().filter(Constants::hasStableText).sorted(Comparator.comparing(Constants::keyOf))
                .forEach((key) ->
                names.putIfAbsent(map.get(key), new Name(field.getDeclaringClass(), field.getName(), keyOf(key))));
        }
    }

    private static boolean hasStableText(final Object key)
    {
        return key instanceof Enum<?> || key instanceof String || key instanceof Number;
    }

    private static String keyOf(final Object key)
    {
        return "=" + key;
    }

    private static List<?> listOf(final Object value)
    {
        return value instanceof Object[] array ? Arrays.asList(array) :
            value instanceof List<?> list ? list : List.of();
    }

    static Object valueOf(final Field field)
    {
        field.setAccessible(true);
        try
        {
            return ObjectFields.valueOf(field, null);
        }
        catch (final LinkageError ignore)
        {
            // A class that cannot be initialized has given the game no object.
            return null;
        }
    }
}
