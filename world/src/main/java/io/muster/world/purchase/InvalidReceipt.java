package io.muster.world.purchase;

/** The verdict against a receipt. The player gets the message. */
public final class InvalidReceipt extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public final Finding finding;

    /** The kind of the verdict. */
    public enum Finding
    {
        /** It has no such purchase of this app. The receipt is forged, or the operator has named another app. */
        UNKNOWN,

        /** The money is back with the player, or was never paid. */
        REFUNDED,

        /** The proof is malformed, or is of a kind of purchase that the server does not take. */
        UNWANTED
    }

    public InvalidReceipt(final Finding finding, final String reason)
    {
        super(reason, null, false, false);
        this.finding = finding;
    }

    static void unless(final boolean isValid, final Finding finding, final String reason)
    {
        if (!isValid)
        {
            throw new InvalidReceipt(finding, reason);
        }
    }
}
