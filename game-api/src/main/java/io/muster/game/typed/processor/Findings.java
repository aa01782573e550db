package io.muster.game.typed.processor;

import javax.annotation.processing.Messager;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.tools.Diagnostic;

/** Reports the declarations of a project that compile as Java, but do not do what they appear to do. */
record Findings(Messager messager)
{
    /** Reports an error. */
    void unless(final boolean isValid, final Element element, final String sentence)
    {
        if (!isValid)
        {
            messager.printMessage(Diagnostic.Kind.ERROR, sentence, element);
        }
    }

    /** For the compiler the warning is a note, so that a project with -Werror still compiles. */
    void warnUnless(final boolean isValid, final Element element, final String sentence)
    {
        if (!isValid)
        {
            messager.printMessage(Diagnostic.Kind.NOTE, "warning: " + sentence, element);
        }
    }

    /** Returns a name such as {@code Shop.buy.count}. */
    static String nameOf(final Element element)
    {
        final Element outer = element.getEnclosingElement();
        return (outer.getKind() == ElementKind.PACKAGE ? "" : nameOf(outer) + ".") + element.getSimpleName();
    }
}
