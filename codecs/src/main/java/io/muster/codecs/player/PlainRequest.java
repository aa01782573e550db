package io.muster.codecs.player;

/** A request of {@link Messages} that an application may pass to {@code Player.request}. {@code R} is its reply. */
public interface PlainRequest<R> extends PlayerRequest<R>
{
}
