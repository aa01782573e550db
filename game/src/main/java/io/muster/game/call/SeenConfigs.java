package io.muster.game.call;

import java.util.List;
import java.util.Map;

/**
 * The balance data that a player's call names. Contents are compared and not versions, so that a release which leaves
 * the public part of a file alone, or a rollback to what the player has seen, refuses nothing.
 *
 * @param entries as in CallService.
 * @param own     the hashes of the version that runs the call, by the names of the files.
 * @param served  those of all versions with services. Each own jar of a node may have a file of the same name.
 */
record SeenConfigs(String entries, Map<String, String> own, List<Map<String, String>> served)
{
    /** True if the player has seen other contents of a file. */
    boolean isOutdated(final String name)
    {
        int start = 0;
        for (int end = entries.indexOf(';'); end >= 0; end = entries.indexOf(';', start))
        {
            if (entries.startsWith(name, start) && entries.startsWith("=", start + name.length()))
            {
                final String hash = entries.substring(start + name.length() + 1, end);
                return !hash.equals(own.getOrDefault(name, hash)) &&
                    served.stream().noneMatch((it) -> hash.equals(it.get(name)));
            }
            start = end + 1;
        }
        return false;
    }
}
