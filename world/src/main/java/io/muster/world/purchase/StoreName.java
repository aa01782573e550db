package io.muster.world.purchase;

/** The constants of the game API's {@code AppStore}. The names are stored. */
public enum StoreName
{
    APPLE, GOOGLE, PRETENDED
}
