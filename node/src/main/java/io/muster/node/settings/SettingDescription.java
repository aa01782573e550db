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
}
