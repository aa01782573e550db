package io.muster.game.purchase;

/** The seller of a purchase. */
public enum AppStore
{
    APPLE,
    GOOGLE,

    /** Takes no money. Only {@code muster dev} and rehearsals have this store. */
    PRETENDED
}
