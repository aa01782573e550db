package io.muster.session.list;

import io.muster.node.settings.Settings;

/** The settings of watched room lists. */
public final class ListSettings
{
    final long intervalNs;
    final int listsMax;

    public ListSettings(final Settings settings)
    {
        intervalNs = settings.durationNs("session.roomListInterval", "500ms", "50ms", "60s",
            "interval at which each watched room list is read, and so the least time between its updates");
        listsMax = settings.count("session.roomListsMax", 256, 2, 4_096,
            "limit of different filters that players watch; one address or IPv6 network may begin half of them");
    }
}
