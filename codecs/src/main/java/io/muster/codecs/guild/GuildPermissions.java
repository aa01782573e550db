package io.muster.codecs.guild;

import io.muster.codecs.GuildPermission;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** Sets of {@link GuildPermission}, as the bits of a number. */
public final class GuildPermissions
{
    /** The permissions of a leader. */
    public static final int ALL = (bit(GuildPermission.READ_AUDIT) << 1) - 1;

    private GuildPermissions()
    {
    }

    public static int bit(final GuildPermission permission)
    {
        return 1 << permission.value();
    }

    public static boolean has(final int permissions, final GuildPermission permission)
    {
        return (permissions & bit(permission)) != 0;
    }

    /** Returns the permissions that this build knows, in the order of their bits. */
    public static Set<GuildPermission> setOf(final int permissions)
    {
        final Set<GuildPermission> set = EnumSet.allOf(GuildPermission.class);
        set.removeIf((it) -> it.value() >= Short.SIZE || !has(permissions, it));
        return Collections.unmodifiableSet(set);
    }
}
