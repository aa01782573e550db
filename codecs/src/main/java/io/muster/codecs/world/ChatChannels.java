package io.muster.codecs.world;

import io.muster.codecs.ChatKind;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** The ids of chat channels: the kind in the highest byte, and a key. Stored data depends on these rules. */
public final class ChatChannels
{
    /** The studio's messages to all players. */
    public static final long ANNOUNCEMENTS = of(ChatKind.ANNOUNCEMENTS, 0);

    private static final String NAMED = "named:";
    /** The characters and lengths that session nodes allow. Only marks let a name exceed 16 code points. */
    private static final Pattern NAME = Pattern.compile("(?=.*[\\p{L}\\p{Nd}])(?=.{2,16}$|.+[\\p{M}\\u200C\\u200D])" +
        "[\\p{L}\\p{Nd}\\p{Mn}\\p{Mc}\\u200C\\u200D\\u30FB\\u00B7 _.'-]+");

    private ChatChannels()
    {
    }

    /** @param key the id of the guild, party, instance or account; for a named channel the high half of its key. */
    public static long of(final ChatKind kind, final long key)
    {
        return Owners.of(Owners.FIRST_CHANNEL + kind.value(), key);
    }

    /** True if a number is the id of a channel. */
    public static boolean isChannel(final long channelId)
    {
        final long kind = (channelId >>> Owners.KIND_SHIFT) - Owners.FIRST_CHANNEL;
        return kind >= ChatKind.NAMED.value() && kind <= ChatKind.ANNOUNCEMENTS.value();
    }

    public static ChatKind kindOf(final long channelId)
    {
        return ChatKind.get((short)((channelId >>> Owners.KIND_SHIFT) - Owners.FIRST_CHANNEL));
    }

    public static long keyOf(final long channelId)
    {
        return channelId & Owners.KEY_MASK;
    }

    /** True if each account has a channel of this kind, which only that account reads. */
    public static boolean isPersonal(final ChatKind kind)
    {
        return kind == ChatKind.INBOX || kind == ChatKind.SENT || kind == ChatKind.NOTIFICATIONS;
    }

    /** Returns the owner in the store. The channels of an account or a guild are erased with that owner. */
    public static long ownerOf(final long channelId)
    {
        final ChatKind kind = kindOf(channelId);
        return isPersonal(kind) ? keyOf(channelId) :
            kind == ChatKind.GUILD ? Owners.ofGuild(keyOf(channelId)) : channelId;
    }

    /** Returns a text that {@link #parse} accepts. The id of a named channel does not hold its name. */
    public static String text(final long channelId)
    {
        final ChatKind kind = kindOf(channelId);
        return kind.name().toLowerCase(Locale.ROOT) +
            (kind == ChatKind.ANNOUNCEMENTS ? "" : (kind == ChatKind.NAMED ? ":#" : ":") + keyOf(channelId));
    }

    /**
     * Returns the channel that an operator names, such as {@code lobby}, {@code named:lobby} or {@code guild:7}.
     *
     * @throws IllegalArgumentException if the text names no channel.
     */
    public static long parse(final String text)
    {
        if (text.equals(text(ANNOUNCEMENTS)))
        {
            return ANNOUNCEMENTS;
        }
        if (text.matches("((guild|party|instance|inbox|sent|notifications):[1-9]|named:#[0-9])[0-9]{0,16}"))
        {
            final String[] parts = text.split(":#?");
            final long key = Long.parseLong(parts[1]);
            if (key == keyOf(key))
            {
                return of(ChatKind.valueOf(parts[0].toUpperCase(Locale.ROOT)), key);
            }
        }
        final String name = Normalizer.normalize(text.replaceFirst("^" + NAMED, ""), Normalizer.Form.NFKC)
            .replaceAll("\\p{Zs}+", " ").replace('\u2019', '\'').strip();
        if (!NAME.matcher(name).matches())
        {
            throw new IllegalArgumentException("no channel is named '" + text + "'; a channel is a name of 2 to 16 " +
                "letters, digits, spaces and - _ . ' such as lobby, or announcements, or one of guild, party, " +
                "instance, inbox, sent and notifications with a colon and an id");
        }
        return of(ChatKind.NAMED, NameKey.ofFolded(NameKey.fold(name)).high());
    }
}
