package io.muster.game.web;

/**
 * The end of a {@link WebRequest}.
 *
 * @param status  of HTTP, or 0 if no reply has arrived. Then the host may still have acted on the request.
 * @param body    read in the charset that the reply names, or else as UTF-8; empty after a failure.
 * @param failure empty, {@code NO_REPLY}, {@code BODY_TOO_LARGE}, or {@code BODY_UNREADABLE} if the body is no text.
 */
public record WebResponse(int status, String body, String failure)
{
    /** Returns a response without a failure, for a test. */
    public static WebResponse of(final int status, final String body)
    {
        return new WebResponse(status, body, "");
    }

    /** True for a whole reply with a status from 200 to 299. */
    public boolean isOk()
    {
        return status / 100 == 2 && failure.isEmpty();
    }
}
