package io.muster.client.guild;

import java.util.List;

/** A page of a list. Pass {@code next} to get the following page; it is empty after the last page. */
public record GuildPage<T>(List<T> items, String next)
{
}
