package io.muster.admin.access;

import java.util.Locale;

/** The rights of a token. All roles include the viewer, and the admin includes all. */
public enum Role
{
    /** Reads the state of the cluster, without names of players and operators. */
    VIEWER,
    /** Also reads all columns and the audit, and operates the running cluster. */
    OPERATOR,
    /** Also manages tokens, and changes that cannot be undone. */
    ADMIN,
    /** A viewer that also deploys versions, and so runs any code on the game nodes. */
    DEPLOYER,
    /** A viewer that also calls the methods of services. */
    BACKEND;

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
        return this == other || this == ADMIN || other == VIEWER;
    }
}
