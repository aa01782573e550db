package io.muster.game.typed.processor;

import javax.lang.model.element.Element;

/** An error in the declaration of a game, which the compiler reports at the line of an element. */
final class Mistake extends RuntimeException
{
    private static final long serialVersionUID = 1;

    final transient Element element;

    Mistake(final Element element, final String sentence)
    {
        super(sentence, null, false, false);
        this.element = element;
    }

    static void unless(final boolean isValid, final Element element, final String sentence)
    {
        if (!isValid)
        {
            throw new Mistake(element, sentence);
        }
    }
}
