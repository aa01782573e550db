package io.muster.node.settings;

/**
 * A setting of a process, for operators.
 *
 * @param value    in force in this process; masked if it is a secret.
 * @param range    the default and the valid values.
 * @param sentence describes the purpose.
 * @param source   the file and line that sets it, {@code command line} or {@code default}.
 */
public record SettingDescription(String name, String value, String range, String sentence, String source)
{
    /** The source of a value that a server gives its nodes unless the operator gives another. */
    static final String SERVER_DEFAULT = "the server's default";

    /** True if the operator has given the value. */
    public boolean wasGiven()
    {
        return !source.equals("default") && !source.equals(SERVER_DEFAULT);
    }
}
