package io.muster.world.purchase;

/** The final verdict against a receipt. The player gets the message. */
public final class InvalidReceipt extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public InvalidReceipt(final String reason)
    {
        super(reason, null, false, false);
    }

    static void unless(final boolean isValid, final String reason)
    {
        if (!isValid)
        {
            throw new InvalidReceipt(reason);
        }
    }
}
