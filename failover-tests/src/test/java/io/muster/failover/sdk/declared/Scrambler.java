package io.muster.failover.sdk.declared;

import io.muster.game.typed.Entities;
import io.muster.game.typed.wire.Shape;

import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/** Changes the objects of a generated game within their limits. One seed changes equal states in the same way. */
final class Scrambler
{
    /** The ids of entities are multiples of this number. */
    static final int ID_STEP = 6;

    private static final List<String> TEXTS = List.of("", "a", "\u00e9\uD83D\uDE00", "long one");

    private final Random random;
    private final Object world;
    private final Entities<Object> mobs;

    @SuppressWarnings("unchecked")
    Scrambler(final Object world, final long seed)
    {
        this.world = world;
        random = new Random(seed);
        mobs = (Entities<Object>)Members.get(world, "mobs");
    }

    /** Changes some fields of the state, and some mobs. The first call fills the state. */
    void change(final Shape state, final boolean isFirst)
    {
        final Shape all = state.member("mobs").shape();
        final Type mob = argumentOf(Members.field(world.getClass(), "mobs").getGenericType(), 0);
        final int count = isFirst ? all.max() : random.nextInt(12) == 0 ? all.max() / 2 : random.nextInt(4);
        for (int i = 0; i < count; i++)
        {
            changeMob(mob, all.element(), ID_STEP * (isFirst ? i : random.nextInt(count > 3 ? all.max() : 12)));
        }

        state.members().stream().filter((it) -> !it.name().equals("mobs") && (isFirst || random.nextInt(4) == 0))
            .forEach((it) -> changeField(world, it));
    }

    private void changeMob(final Type type, final Shape shape, final int id)
    {
        final int roll = random.nextInt(10);
        final Object mob = mobs.get(id);
        if (mob == null || roll == 0)
        {
            mobs.remove(id);
            mobs.put(id, next(type, shape, null));
        }
        else if (roll == 1)
        {
            mobs.remove(id);
        }
        else
        {
            next(type, shape, mob);
            if (roll == 2)
            {
                Members.set(mob, "hops", (int)Members.get(mob, "hops") + 1);
                mobs.jump(id);
            }
        }
    }

    private void changeField(final Object owner, final Shape.Member member)
    {
        Members.set(owner, member.name(), next(owner.getClass(), member, Members.get(owner, member.name())));
    }

    private Object next(final Class<?> owner, final Shape.Member member, final Object old)
    {
        return switch (member.name())
        {
            case "seat" -> (Object)(random.nextInt(Declaration.SEATS + 1) - 1);
            case "x" -> (Object)(random.nextInt(24 * Declaration.CELL) / 4f - Declaration.CELL);
            case "y" -> (Object)random.nextInt(4 * Declaration.CELL);
            case "hops" -> old == null ? (Object)0 : old;
            default -> next(Members.field(owner, member.name()).getGenericType(), member.shape(), old);
        };
    }

    /** Returns a new value, or the old value after a change. */
    Object next(final Type type, final Shape shape, final Object old)
    {
        final Class<?> raw = (Class<?>)(type instanceof ParameterizedType it ? it.getRawType() : type);
        if (shape.is(Shape.HIDDEN))
        {
            return next(type, shape.element(), old);
        }
        if (shape.is(Shape.OPTIONAL))
        {
            final boolean isNull = random.nextInt(3) == 0;
            return raw == Optional.class ?
                Optional.ofNullable(isNull ? null : next(argumentOf(type, 0), shape.element(), null)) : isNull ? null :
                raw.getSimpleName().equals("Mob") ? mobs.get(ID_STEP * random.nextInt(12)) :
                next(type, shape.element(), old);
        }

        return switch (shape.kind())
        {
            case RECORD -> shape.is(Shape.UNION) ? variant(raw, shape, old) : object(raw, shape, old);
            case MAP -> entities(argumentOf(type, 0), shape, old);
            case LIST -> shape.is(Shape.DICT) ? map(type, shape, old) :
                raw.isArray() ? array(raw.getComponentType(), shape, old) : collection(type, raw, shape, old);
            default -> scalar(raw, shape, random.nextInt(3) == 0 ? 0 : random.nextInt() >> 8 * random.nextInt(4));
        };
    }

    private static Type argumentOf(final Type type, final int index)
    {
        return ((ParameterizedType)type).getActualTypeArguments()[index];
    }

    private static Object scalar(final Class<?> type, final Shape shape, final int number)
    {
        return switch (shape.kind())
        {
            case BOOL -> (Object)(number > 0);
            case INT -> shape.max() == Byte.MAX_VALUE ? (Object)(byte)number :
                shape.max() == Short.MAX_VALUE ? (Object)(short)number : (Object)number;
            case LONG -> (Object)(number * 3_000_000_019L);
            case FLOAT -> (Object)((short)number / 4f);
            case DOUBLE -> (Object)(number / 4.0);
            case TEXT -> TEXTS.get(Math.floorMod(number, TEXTS.size()));
            default -> type.getEnumConstants()[Math.floorMod(number, shape.max())];
        };
    }

    private Object variant(final Class<?> type, final Shape union, final Object old)
    {
        final Class<?> variant = type.getPermittedSubclasses()[random.nextInt(2)];
        return object(variant, union.member(variant.getSimpleName()).shape().element(),
            variant.isInstance(old) ? old : null);
    }

    private Object object(final Class<?> type, final Shape shape, final Object old)
    {
        if (type.isRecord())
        {
            return Members.create(type, shape.members().stream().map((it) -> next(type, it, null)).toArray());
        }

        final Object object = old == null ? Members.create(type) : old;
        shape.members().stream().filter((it) -> old == null || random.nextBoolean())
            .forEach((it) -> changeField(object, it));
        return object;
    }

    @SuppressWarnings("unchecked")
    private Object entities(final Type element, final Shape shape, final Object old)
    {
        final Entities<Object> entities = old == null ? new Entities<>() : (Entities<Object>)old;
        final int id = ID_STEP * random.nextInt(shape.max());
        entities.put(id, next(element, shape.element(), entities.get(id)));
        entities.remove(ID_STEP * random.nextInt(2 * shape.max()));
        return entities;
    }

    @SuppressWarnings("unchecked")
    private Object map(final Type type, final Shape shape, final Object old)
    {
        final Map<Object, Object> map = old != null ? (Map<Object, Object>)old :
            type.getTypeName().contains("TreeMap") ? new TreeMap<>() : new HashMap<>();
        final Shape keys = shape.element().member("key").shape();
        final Object key = scalar((Class<?>)argumentOf(type, 0), keys, random.nextInt(shape.max()));
        map.put(key, next(argumentOf(type, 1), shape.element().member("value").shape(), map.get(key)));
        map.remove(scalar((Class<?>)argumentOf(type, 0), keys, random.nextInt(2 * shape.max())));
        return map;
    }

    private Object array(final Class<?> element, final Shape shape, final Object old)
    {
        final boolean isNew = old == null || random.nextInt(4) == 0;
        final Object array = isNew ? Array.newInstance(element, random.nextInt(shape.max() + 1)) : old;
        for (int i = 0; i < Array.getLength(array); i++)
        {
            if (isNew || random.nextBoolean())
            {
                Array.set(array, i, next(element, shape.element(), isNew ? null : Array.get(array, i)));
            }
        }

        return array;
    }

    @SuppressWarnings("unchecked")
    private Object collection(final Type type, final Class<?> raw, final Shape shape, final Object old)
    {
        final Collection<Object> all = old != null ? (Collection<Object>)old : raw == List.class ? new ArrayList<>() :
            raw == HashSet.class ? new HashSet<>() : raw == Deque.class ? new ArrayDeque<>() : new TreeSet<>();
        if (all instanceof List<Object> list && !list.isEmpty() && random.nextBoolean())
        {
            final int index = random.nextInt(list.size());
            list.set(index, next(argumentOf(type, 0), shape.element(), list.get(index)));
            return list;
        }

        if (all instanceof List<Object> list && !list.isEmpty())
        {
            list.subList(random.nextInt(list.size()), list.size()).clear();
        }
        else if (all.size() == shape.max())
        {
            all.clear();
        }

        for (int left = random.nextInt(shape.max() + 1 - all.size()); left > 0; left--)
        {
            all.add(next(argumentOf(type, 0), shape.element(), null));
        }

        return all;
    }
}
