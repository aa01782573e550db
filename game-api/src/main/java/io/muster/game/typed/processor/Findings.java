package io.muster.game.typed.processor;

import javax.annotation.processing.Messager;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.tools.Diagnostic;

/** Reports what is wrong in a project that an earlier release has compiled without complaint. */
record Findings(Messager messager, boolean hasEdition)
{
    /** Reports an error with the edition, and otherwise a warning. */
    void unless(final boolean isValid, final Element element, final String sentence)
    {
        errorUnless(isValid || !hasEdition, element, sentence);
        warnUnless(isValid || hasEdition, element, sentence + " (an error with @Edition(1))");
    }

    void errorUnless(final boolean isValid, final Element element, final String sentence)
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
