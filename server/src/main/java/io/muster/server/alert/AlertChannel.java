package io.muster.server.alert;

import java.io.IOException;

/** A way to reach an operator. */
interface AlertChannel
{
    /**
     * Blocks until the receiver has taken the message.
     *
     * @throws IOException with a message that has no secret.
     */
    void send(Notification notification) throws IOException;
}
