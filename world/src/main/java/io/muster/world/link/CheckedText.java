package io.muster.world.link;

import io.muster.codecs.RefusalCode;

/**
 * The result of a check by a service.
 *
 * @param text as the service has returned it, or the detail of the refusal.
 */
public record CheckedText(RefusalCode code, String text)
{
}
