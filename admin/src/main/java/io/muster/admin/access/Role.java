package io.muster.admin.access;

import java.util.Locale;

/** The rights of a token. Each role includes the previous ones. */
public enum Role
{
    /** Reads the state of the cluster, without names of players and operators. */
    VIEWER,
    /** Also reads all columns and the audit, and operates the running cluster. */
    OPERATOR,
    /** Also manages tokens, and changes that cannot be undone. */
    ADMIN;

    /** Returns the name in the contract, such as {@code viewer}. */
    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the role with a name in the contract. */
    public static Role of(final String word)
    {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** True if this role has all rights of another one. */
    public boolean includes(final Role other)
    {
        return compareTo(other) >= 0;
    }
}
