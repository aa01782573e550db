namespace Muster
{
    /// <summary>The way on which the inputs and outputs of a player travel.</summary>
    public enum TransportKind
    {
        Tcp,
        WebSocket,
        Udp,
    }
}
