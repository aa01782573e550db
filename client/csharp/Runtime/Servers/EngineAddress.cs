using System.Collections.Generic;
using System.Text;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The engine server of a room, and the pass that the player shows there.</summary>
    public sealed class EngineAddress
    {
        private EngineAddress(object? json)
        {
            Host = (string)Json.Member(json, "host")!;
            Pass = (string)Json.Member(json, "pass")!;
            Ports = Json.AsList(Json.Member(json, "ports"), it => (int)(long)it!);
        }

        public string Host { get; }

        public int Port => Ports[0];

        /// <summary>All ports that the server's command names.</summary>
        public IReadOnlyList<int> Ports { get; }

        public string Pass { get; }

        /// <summary>Waits for the address. The task ends within the client's Poll.</summary>
        /// <exception cref="RefusalException">NotSeated if the room closes first.</exception>
        public static async Task<EngineAddress> OfAsync<TState>(Room<TState> room) where TState : class
        {
            var arrival = new TaskCompletionSource<bool>();
            void OnState(int key, byte[] bytes, long tick) => arrival.TrySetResult(true);
            room.StateBytesReceived += OnState;
            if (!room.StateBytes.ContainsKey(0))
            {
                await Task.WhenAny(arrival.Task, room.Closed);
            }
            room.StateBytesReceived -= OnState;
            return room.Closed.IsCompleted ? throw new RefusalException(RefusalCode.NotSeated) :
                new EngineAddress(Json.Parse(Encoding.UTF8.GetString(room.StateBytes[0])));
        }
    }
}
