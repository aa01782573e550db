package io.muster.operations.release;

/**
 * A change between two versions that their author should know of.
 *
 * @param subject such as {@code document daily.taken}.
 * @param cause   the change and its effect.
 */
public record ReleaseFinding(Harm harm, String subject, String cause, String remedy)
{
    /** The admin API has these names in lower case. */
    public enum Harm
    {
        /** Stored values or work are lost, misread or unreadable. */
        DATA,
        /** Clients or backends fail, or something stops running. */
        CLIENTS,
        /** Clients cannot play a typed game. They are told so, and this never refuses a release. */
        OUTDATED,
        /** A possible harm, which never refuses a release. */
        NOTE
    }

    @Override
    public String toString()
    {
        return subject + ": " + cause + ". " + remedy + ".";
    }
}
