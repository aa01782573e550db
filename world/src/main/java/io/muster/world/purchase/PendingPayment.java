package io.muster.world.purchase;

/** The player has chosen to pay later, such as in cash, or has ordered in advance. The store itself works. */
public final class PendingPayment extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public final transient Sale sale;

    public PendingPayment(final Sale sale)
    {
        super("the payment is pending", null, false, false);
        this.sale = sale;
    }
}
