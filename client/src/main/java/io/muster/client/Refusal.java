package io.muster.client;

import io.muster.codecs.RefusalCode;

/**
 * The exact cause of a refusal, or of the end of a login.
 *
 * @param code     {@link RefusalCode#NULL_VAL} for a code of a newer server.
 * @param sentence for the user: the text of the game or the operator if there is one, or else that of the code.
 */
public record Refusal(RefusalCode code, String sentence)
{
}
