package io.muster.game.typed.processor;

import io.muster.game.typed.MayBeNull;

import java.lang.annotation.Annotation;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;

/**
 * The place at which a game uses a type.
 *
 * @param variable    the field or the parameter; for the state or an event their class.
 * @param isOutermost false for the element of a collection, to which the limits of the variable do not apply.
 */
record Site(Element variable, Use use, boolean isOutermost)
{
    /** The message that a type is part of. */
    enum Use
    {
        STATE, OWNED_STATE, INPUT, EVENT
    }

    Site inner()
    {
        return new Site(variable, use, false);
    }

    boolean isInState()
    {
        return use == Use.STATE || use == Use.OWNED_STATE;
    }

    boolean mayBeNull()
    {
        return variable.getAnnotation(MayBeNull.class) != null;
    }

    /** Returns a limit of the variable, or null. */
    <A extends Annotation> A limit(final Class<A> type)
    {
        return isOutermost ? variable.getAnnotation(type) : null;
    }

    /** Returns the name for a warning, as a literal. */
    String label()
    {
        final StringBuilder name = new StringBuilder(variable.getSimpleName());
        for (Element outer = variable.getEnclosingElement(); outer.getKind() != ElementKind.PACKAGE;
            outer = outer.getEnclosingElement())
        {
            name.insert(0, outer.getSimpleName() + ".");
        }

        return "\"" + name + "\"";
    }

    void require(final boolean isValid, final String sentence)
    {
        Mistake.unless(isValid, variable, sentence);
    }
}
