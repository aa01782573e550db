package io.muster.client.account;

/** The logins of a player, as the facet of its account starts them. Not for applications. */
public interface AccountChannel
{
    /** Starts a login with a credential. @param nameOfNew null to create no account. */
    void login(Credential credential, byte[] nameOfNew);

    /** Starts a login with the key or the token of the last one. */
    void resume();

    /** The account has another name. */
    default void onRenamed(final String name)
    {
    }
}
