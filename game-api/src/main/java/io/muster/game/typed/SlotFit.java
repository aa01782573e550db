package io.muster.game.typed;

import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Slots;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out if the slots of a state give the same objects back. Allocates nothing once the state has its size. */
final class SlotFit
{
    /** In ascending order of loss. */
    enum Loss
    {
        NONE,
        /** An object is in two places, a constant, or of a subclass. Below level 6 a snapshot has plain copies. */
        IDENTITY,
        /** A value is null, beyond its limit, or in a field that has no slots. */
        VALUES
    }

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Constants constants;
    private final boolean isLevel7;
    private final TypeUse root;
    private Loss loss;

    /**
     * A use of a type in the state.
     *
     * @param shape null for a field without slots.
     * @param parts of a record those of its fields that are no primitives; of a collection its element, if it is none.
     */
    private record TypeUse(Field field, Class<?> type, Shape shape, TypeUse[] parts)
    {
        static TypeUse of(final Field field, final Type generic, final Shape shape)
        {
            final Type raw = generic instanceof ParameterizedType it ? it.getRawType() : generic;
            final Class<?> type = raw instanceof Class<?> it ? it : Object.class;
            final Stream<TypeUse> parts = shape == null ? Stream.empty() : switch (shape.kind())
            {
                case RECORD -> Stream.of(ObjectFields.of(type).fields()).map((it) -> of(it, it.getGenericType(),
                    shape.member(it.getName()) == null ? null : shape.member(it.getName()).shape()));
                case LIST, MAP -> Stream.of(of(null, generic instanceof ParameterizedType it ?
                    it.getActualTypeArguments()[0] : type.getComponentType(), shape.element()));
                default -> Stream.empty();
            };
            return new TypeUse(field, type, shape,
                parts.filter((it) -> it.shape == null || !it.type.isPrimitive()).toArray(TypeUse[]::new));
        }
    }

    SlotFit(final TypedGame<?> game, final Class<?> stateType, final Shape shape)
    {
        constants = game.constants();
        isLevel7 = game.isLevel7;
        root = TypeUse.of(null, stateType, shape);
    }

    Loss lossOf(final Object state)
    {
        loss = Loss.NONE;
        visit(root, state);
        visited.clear();
        return loss;
    }

    private void visit(final TypeUse use, final Object value)
    {
        if (value == null || use.shape == null)
        {
            loss = Loss.VALUES;
        }
        else if (value instanceof String text)
        {
            note(Slots.charsWithin(text, use.shape.max()) < text.length(), Loss.VALUES);
            note(isLevel7 && constants.nameOf(text, Object.class) != null, Loss.IDENTITY);
        }
        else if (constants.nameInConfig(value) != null || isLevel7 && isConstantOrView(value))
        {
            note(true, Loss.IDENTITY);
        }
        else if (use.shape.kind() == Shape.ValueKind.RECORD)
        {
            note(value.getClass() != use.type || !(value instanceof Record) &&
                (!visited.add(value) || constants.nameOf(value, Object.class) != null), Loss.IDENTITY);
            for (final TypeUse part : use.parts)
            {
                visit(part, part.shape == null ? null : ObjectFields.valueOf(part.field, value));
            }
        }
        else if (use.shape.element() != null)
        {
            note(!visited.add(value), Loss.IDENTITY);
            visitElements(use, value);
        }
    }

    /** The slots of a list give an ArrayList back. */
    private boolean isConstantOrView(final Object value)
    {
        return !ObjectKind.isValue(value) && (constants.nameOf(value, Object.class) != null ||
            value instanceof List<?> && (ObjectKind.of(value, true) != ObjectKind.LIST || ObjectKind.isView(value)));
    }

    private void visitElements(final TypeUse use, final Object all)
    {
        final int count = all instanceof Entities<?> entities ? Fields.placesOf(entities) :
            all instanceof List<?> list ? list.size() : Array.getLength(all);
        note(count > use.shape.max(), Loss.VALUES);
        for (int i = 0; i < count && use.parts.length > 0 && loss != Loss.VALUES; i++)
        {
            if (!(all instanceof Entities<?> entities))
            {
                visit(use.parts[0], all instanceof List<?> list ? list.get(i) : ((Object[])all)[i]);
            }
            else if (entities.at(i) != null)
            {
                visit(use.parts[0], entities.at(i));
            }
        }
    }

    private void note(final boolean isLost, final Loss kind)
    {
        loss = isLost && kind.compareTo(loss) > 0 ? kind : loss;
    }
}
