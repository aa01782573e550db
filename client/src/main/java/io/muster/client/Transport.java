package io.muster.client;

/** The way on which the inputs and outputs of a player travel. */
public enum Transport
{
    TCP,
    WEB_SOCKET,
    UDP
}
