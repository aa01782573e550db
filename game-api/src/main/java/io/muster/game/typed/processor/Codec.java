package io.muster.game.typed.processor;

import io.muster.game.typed.wire.Shape;

/**
 * A use of a type. Its methods are {@code wN(value, slots, at)} and {@code rN(old, slots, at)} for its number N.
 *
 * @param text     of the shape.
 * @param zero     the expression for an old value if there is none.
 * @param isFilled true if the reader fills the old value, which may therefore be in a final field.
 */
record Codec(int number, String text, Shape shape, String zero, boolean isFilled)
{
    int slots()
    {
        return shape.slots();
    }

    Codec filled(final boolean fills)
    {
        return new Codec(number, text, shape, zero, fills);
    }

    /** Returns the statement that writes a value at an offset from the slot {@code at}. */
    String write(final String value, final Object offset)
    {
        return "w" + number + "(" + value + ", s, at + " + offset + ");";
    }

    /** Returns the expression that reads a value at such an offset. */
    String read(final String old, final Object offset)
    {
        return "r" + number + "(" + old + ", s, at + " + offset + ")";
    }
}
