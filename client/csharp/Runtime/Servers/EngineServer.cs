using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Net;
using System.Net.Http;
using System.Text;
using System.Threading;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>
    /// The link of a headless server to the game node that has started it. Events and tasks continue in the
    /// synchronization context of the caller, which in Unity and Godot is the main thread. A refused task fails with a
    /// <see cref="RefusalException"/>.
    /// </summary>
    public sealed class EngineServer : IDisposable
    {
        private const int HealthMs = 1_000;
        private const int Attempts = 3;
        private const int ConnectionsMax = 64;

        private readonly HttpClient _http;
        private readonly string _url = "http://127.0.0.1:" + Environment.GetEnvironmentVariable("AGONES_SDK_HTTP_PORT");
        private bool _isStarted;
        private bool _isDisposed;

        public EngineServer()
        {
            Port = int.TryParse(Environment.GetEnvironmentVariable("MUSTER_PORT"), out int port) ? port : 0;
            var handler = new HttpClientHandler { UseProxy = false };
            try
            {
                handler.MaxConnectionsPerServer = ConnectionsMax;
            }
            catch (Exception failure) when (failure is NotImplementedException or NotSupportedException)
            {
                // Unity's Mono lacks that property. With its two connections, the watch and a call would block Health.
                // It drops the settings of an idle service point, so the default must change.
#pragma warning disable SYSLIB0014
                ServicePointManager.DefaultConnectionLimit =
                    Math.Max(ServicePointManager.DefaultConnectionLimit, ConnectionsMax);
#pragma warning restore SYSLIB0014
            }
            _http = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
        }

        /// <summary>Raised when the server has an <see cref="Instance"/>.</summary>
        public event Action? Allocated;

        /// <summary>Raised for a player that has got a seat, and will connect.</summary>
        public event Action<EnginePlayer>? PlayerSeated;

        /// <summary>Raised for a player that has lost its seat. Its pass is no longer valid.</summary>
        public event Action<EnginePlayer>? PlayerLeft;

        /// <summary>Raised when the game node shall stop. End the match when that suits the players.</summary>
        public event Action? NodeStopping;

        /// <summary>Raised when the instance is over. The process is stopped ten seconds later.</summary>
        public event Action? Ended;

        /// <summary>The port for the players; 0 unless a game node has started this process.</summary>
        public int Port { get; }

        /// <summary>Null, or a tree for <see cref="Json"/>: id, seats, match, queue, area, code, parameters.</summary>
        public object? Instance { get; private set; }

        /// <summary>The players that have or had a seat.</summary>
        public IReadOnlyList<EnginePlayer> Players { get; private set; } = Array.Empty<EnginePlayer>();

        /// <summary>
        /// Waits for an instance, and from now on reports the server's health. During an instance this ends that
        /// instance, and the server waits for the next.
        /// </summary>
        public async Task ReadyAsync()
        {
            await PostAsync("/ready");
            if (!_isStarted)
            {
                _isStarted = true;
                _ = RepeatAsync(() => PostAsync("/health"));
                _ = RepeatAsync(WatchAsync);
            }
        }

        /// <summary>Returns the player that has a pass; or fails with KeyForged.</summary>
        public async Task<EnginePlayer> CheckPassAsync(string pass) =>
            new(await PostAsync("/muster/check", ("pass", pass)));

        /// <summary>Frees the seat of a player that has left or is removed. The player gets the text.</summary>
        public Task ReportLeaverAsync(string playerId, string text = "") =>
            PostAsync("/muster/leave", ("player", playerId), ("text", text));

        /// <summary>Reports the result by the ids of the players. Rank 1 is best. The first result counts.</summary>
        public Task ReportPlayersAsync(IReadOnlyDictionary<string, int> ranks) =>
            ReportTeamsAsync(new Dictionary<int, int>(), ranks);

        /// <summary>
        /// Reports the result by the numbers of the teams. A player that has quit loses, unless it has its own rank.
        /// </summary>
        public Task ReportTeamsAsync(
            IReadOnlyDictionary<int, int> ranks, IReadOnlyDictionary<string, int>? playerRanks = null) =>
            PostAsync("/muster/result", ("teams", Json.OfMap(ranks, it => it)),
                ("players", Json.OfMap(playerRanks, it => it)), ("instance", Json.Member(Instance, "id")));

        /// <summary>
        /// Calls a method of a service, for the account of a player or without one, and returns the tree of its result.
        /// All calls of a method with the same key in one instance are applied once.
        /// </summary>
        public async Task<object?> CallAsync(
            string method, Dictionary<string, object?>? arguments = null, string? playerId = null, string? key = null) =>
            Json.Member(await PostAsync("/muster/call", ("method", method), ("arguments", arguments),
                ("player", playerId), ("key", key ?? Guid.NewGuid().ToString())), "result");

        /// <summary>Changes the given properties of the room. A locked room gets no further players.</summary>
        public Task ChangeRoomAsync(bool? isLocked = null, bool? isUnlisted = null, string? label = null) =>
            PostAsync("/muster/room", ("isLocked", isLocked), ("isUnlisted", isUnlisted), ("label", label));

        /// <summary>Ends the instance. The process is stopped a second later.</summary>
        public Task ShutDownAsync() => PostAsync("/shutdown");

        public void Dispose()
        {
            _isDisposed = true;
            _http.Dispose();
        }

        private async Task RepeatAsync(Func<Task> action)
        {
            while (!_isDisposed)
            {
                // A failure is no reason to stop: the node may only be busy.
                await Task.WhenAny(action());
                await Task.Delay(HealthMs);
            }
        }

        private async Task WatchAsync()
        {
            using var lines = new StreamReader(await _http.GetStreamAsync(_url + "/watch/gameserver"), Encoding.UTF8);
            while (await lines.ReadLineAsync() is string line && !_isDisposed)
            {
                Apply(Json.Member(Json.Member(Json.Member(Json.Parse(line), "result"), "object_meta"), "annotations"));
            }
        }

        private void Apply(object? annotations)
        {
            object? before = Instance;
            Instance = Json.Parse(Json.Member(annotations, "muster/instance") as string ?? "null");
            bool isNew = !Equals(Json.Member(Instance, "id"), Json.Member(before, "id"));
            Dictionary<string, bool> hadLeft = Players.Where(_ => !isNew).ToDictionary(it => it.Id, it => it.HasLeft);
            Players = Json.AsList(Json.Parse(Json.Member(annotations, "muster/players") as string ?? "[]"),
                it => new EnginePlayer(it));
            bool Begins(string flag) =>
                Json.Member(Instance, flag) is true && (isNew || Json.Member(before, flag) is false);

            Call(() => (isNew && Instance != null ? Allocated : null).Raise());
            foreach (EnginePlayer player in Players)
            {
                if (!hadLeft.TryGetValue(player.Id, out bool known) || known != player.HasLeft)
                {
                    Call(() => (player.HasLeft ? PlayerLeft : PlayerSeated).Raise(player));
                }
            }
            Call(() => (Begins("isNodeStopping") ? NodeStopping : null).Raise());
            Call(() => (Begins("isOver") ? Ended : null).Raise());
        }

        /// <summary>The exception of a handler goes to the server's output, and later events still arrive.</summary>
        private static void Call(Action handlers)
        {
            try
            {
                handlers();
            }
            catch (Exception failure)
            {
                Console.Error.WriteLine(failure);
            }
        }

        private static RefusalCode CodeOf(object? refusal) =>
            Enum.TryParse(((string)Json.Member(refusal, "code")!).Replace("_", ""), true, out RefusalCode code) ?
            code : RefusalCode.CallFailed;

        /// <summary>Each request may be repeated.</summary>
        private async Task<object?> PostAsync(string path, params (string Key, object? Value)[] fields)
        {
            string body = Json.Print(fields.Where(it => it.Value != null).ToDictionary(it => it.Key, it => it.Value));
            for (int attempt = 1; ; attempt++)
            {
                try
                {
                    using var content = new StringContent(body, Encoding.UTF8, "application/json");
                    using HttpResponseMessage response = Port != 0 ? await _http.PostAsync(_url + path, content) :
                        throw new InvalidOperationException("no game node has started this server");
                    object? reply = Json.Parse(await response.Content.ReadAsStringAsync());
                    return response.IsSuccessStatusCode ? reply : throw new RefusalException(
                        CodeOf(reply),
                        (string)Json.Member(reply, "message")!);
                }
                catch (HttpRequestException) when (attempt < Attempts)
                {
                    await Task.Yield();
                }
            }
        }
    }
}
