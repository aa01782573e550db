package io.muster.failover.fault;

/** Thrown if a fault had no effect, so that the run proves nothing; the message names what did not happen. */
public final class IneffectiveFaultException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public IneffectiveFaultException(final String sentence)
    {
        super(sentence);
    }

    /** @throws IneffectiveFaultException with the sentence, unless the fault had an effect. */
    public static void unless(final boolean hadEffect, final String otherwise)
    {
        if (!hadEffect)
        {
            throw new IneffectiveFaultException(otherwise);
        }
    }
}
