using System;
using System.Collections.Generic;
using System.Linq;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The address of a session node.</summary>
    public sealed class SessionNode
    {
        private SessionNode(int nodeId, Uri url, string region) => (NodeId, Url, Region) = (nodeId, url, region);

        /// <summary>0 for an address that the application has given.</summary>
        public int NodeId { get; }

        public Uri Url { get; }

        internal string Region { get; }

        internal static SessionNode Parse(string address) => TryParse(0, address, "") ?? throw new ArgumentException(
            $"an address is tcp://host:port, tls://host:port, ws://host/ or wss://host/, not '{address}'");

        /// <summary>
        /// Returns the listed nodes for the transport of an address. After TLS no address without it is used, so that a
        /// key is never sent in clear text.
        /// </summary>
        internal static List<SessionNode> Listed(SessionNodes list, Uri present) => list.Nodes
            .Select(node => TryParse(node.NodeId, AddressOf(node, list, present),
                list.Regions.Find(it => it.NodeId == node.NodeId)?.Region ?? "")!)
            .Where(node => node != null && (IsSecure(node.Url) || !IsSecure(present)))
            .ToList();

        internal static bool IsWebSocket(Uri url) => url.Scheme is "ws" or "wss";

        internal static bool IsSecure(Uri url) => url.Scheme is "tls" or "wss";

        private static string AddressOf(SessionNodesNodesEntry node, SessionNodes list, Uri present)
        {
            string host = node.Host.Contains(':') ? $"[{node.Host}]" : node.Host;
            return !IsWebSocket(present) ? $"{present.Scheme}://{host}:{node.TcpPort}" :
                list.WebSocketUrls.Find(it => it.NodeId == node.NodeId)?.Url ?? $"ws://{host}:{node.WebSocketPort}/";
        }

        private static SessionNode? TryParse(int nodeId, string address, string region) =>
            Uri.TryCreate(address, UriKind.Absolute, out Uri? url) && url.Port > 0 &&
            url.Scheme is "tcp" or "tls" or "ws" or "wss" ? new SessionNode(nodeId, url, region) : null;
    }
}
