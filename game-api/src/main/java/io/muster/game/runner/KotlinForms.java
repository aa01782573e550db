package io.muster.game.runner;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The forms that the compiler of Kotlin gives to default values, and to the types of parameters. */
public final class KotlinForms
{
    private static final Map<Class<?>, Object> EMPTY =
        Map.of(String.class, "", List.class, List.of(), Map.class, Map.of(), Optional.class, Optional.empty());

    private record PlainType(Type raw, List<Type> arguments) implements ParameterizedType
    {
        @Override
        public Type[] getActualTypeArguments()
        {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public Type getRawType()
        {
            return raw;
        }

        @Override
        public Type getOwnerType()
        {
            return null;
        }
    }

    private KotlinForms()
    {
    }

    /** Returns {@code List<Rarity>} for {@code List<? extends Rarity>}, which is Kotlin's form of that parameter. */
    public static Type withoutWildcards(final Type type)
    {
        if (type instanceof WildcardType wildcard)
        {
            return withoutWildcards(wildcard.getUpperBounds()[0]);
        }
        return type instanceof ParameterizedType generic && type.getTypeName().contains("? extends ") ?
            new PlainType(generic.getRawType(),
            Stream.of(generic.getActualTypeArguments()).map(KotlinForms::withoutWildcards).toList()) : type;
    }

    /** Returns the constructor that applies the default values of a record. It takes a mask for each 32 components. */
    public static Optional<Constructor<?>> defaultsOf(final Class<?> record)
    {
        final Class<?>[] components =
            Stream.of(record.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new);
        final int count = components.length + (components.length + Integer.SIZE - 1) / Integer.SIZE + 1;
        return Stream.of(record.getDeclaredConstructors())
            .filter((it) -> it.isSynthetic() && it.getParameterCount() == count &&
            it.getParameterTypes()[count - 1].getName().equals("kotlin.jvm.internal.DefaultConstructorMarker") &&
            Arrays.equals(components, Arrays.copyOf(it.getParameterTypes(), components.length))).findFirst();
    }

    /** Returns a record with its default values. A component without a default is zero or empty. */
    static Object create(final Constructor<?> withDefaults)
    {
        final Object[] values = Stream.of(withDefaults.getParameterTypes()).map(KotlinForms::zeroOf).toArray();
        Arrays.fill(values, withDefaults.getDeclaringClass().getRecordComponents().length, values.length - 1, -1);
        return Reflection.call(() -> Reflection.opened(withDefaults).newInstance(values));
    }

    private static Object zeroOf(final Class<?> type)
    {
        if (type.isRecord())
        {
            final RecordForm form = new RecordForm(type);
            final Map<String, Object> initial = form.initial();
            return form.create(form.types.entrySet().stream().map((it) -> initial.containsKey(it.getKey()) ?
                initial.get(it.getKey()) : zeroOf(ConfigTypes.rawOf(it.getValue()))).toArray(), type.getSimpleName());
        }
        return type.isEnum() ? type.getEnumConstants()[0] :
            EMPTY.getOrDefault(type, Array.get(Array.newInstance(type, 1), 0));
    }
}
