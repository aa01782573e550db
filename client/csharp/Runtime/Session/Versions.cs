using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;
using System.Threading.Tasks;
using Muster.Protocol;
using Muster.Typed;

namespace Muster
{
    /// <summary>A version of a game that the types of this client do not fit.</summary>
    public sealed class OutdatedTypes
    {
        internal OutdatedTypes(string game, string version, bool isOfSeat, string reason) =>
            (Game, Version, IsOfSeat, Reason) = (game, version, isOfSeat, reason);

        public string Game { get; }

        public string Version { get; }

        /// <summary>True for the version of the player's seat; false for that of new rooms.</summary>
        public bool IsOfSeat { get; }

        /// <summary>Names the first field that does not fit.</summary>
        public string Reason { get; }
    }

    /// <summary>
    /// Announces the types of this client to the master, which then seats the player only in versions that fit them.
    /// </summary>
    internal sealed class Versions
    {
        /// <summary>The master keeps the types of so many games for a user.</summary>
        private const int GamesMax = 4;
        private const int AttemptsMax = 3;

        /// <summary>Without the types of a version after this time, the client goes on without a check.</summary>
        private const double TypesMs = 5_000;

        /// <summary>The typed games. The last one was used last.</summary>
        private readonly List<Known> _known = new();

        /// <summary>The games that the master has from this connection, oldest first.</summary>
        private readonly List<Known> _announced = new();

        /// <summary>The last version that was read of each file, and the one that the node has served.</summary>
        private readonly Dictionary<string, (string Version, string Source, string Text)> _files = new();
        private readonly Session _session;
        private bool _isWelcomed;

        internal Versions(Session session, ClientOptions options)
        {
            _session = session;
            options.Games.ForEach(it => Use(it.Name, it.Shape));
            session.Received += Receive;
        }

        internal event Action<OutdatedTypes>? Outdated;

        /// <summary>Notes the types of a game, and returns its name.</summary>
        internal string Use<TState>(Game<TState> game) where TState : class => Use(game.Name, game.ShapeText);

        /// <summary>
        /// Announces a typed game ahead of later requests, unless the master has it. Returns the hash for a query.
        /// </summary>
        internal long Announce(string game)
        {
            Known? known = _isWelcomed ? Find(game) : null;
            if (known != null && !_announced.Contains(known))
            {
                _ = known.Check == null ? Check(known) : (Task)TrySendAsync(known);
            }
            return known?.Types ?? 0;
        }

        /// <summary>Compares the types with the version for new rooms. Fails with TypesMismatch.</summary>
        internal async Task CheckAsync(string game)
        {
            if (Find(game) is Known known)
            {
                await WelcomedAsync();
                if (await Check(known) is string reason)
                {
                    throw new RefusalException(RefusalCode.TypesMismatch, reason);
                }
            }
        }

        /// <summary>
        /// Makes a request or a query, and repeats it if the master has only lacked types that it knows.
        /// </summary>
        internal async Task<T> AttemptAsync<T>(string game, Func<long, Task<T>> run)
        {
            await (Find(game) == null ? Task.CompletedTask : WelcomedAsync());
            for (int attempts = 1; ; attempts++)
            {
                try
                {
                    return await run(Announce(game));
                }
                catch (RefusalException refusal) when (refusal.Code == RefusalCode.ClientOutdated)
                {
                    await RecoverAsync(game, refusal, attempts);
                }
            }
        }

        /// <summary>
        /// Succeeds if a refused attempt may be repeated. The own types come first, since a rollback may fit them.
        /// </summary>
        internal async Task RecoverAsync(string game, RefusalException refusal, int attempts)
        {
            if (refusal.Code != RefusalCode.ClientOutdated || Find(game) is not Known known)
            {
                throw refusal;
            }
            if (attempts >= AttemptsMax)
            {
                throw new RefusalException(RefusalCode.TypesMismatch, refusal.Message);
            }
            known.Types = known.Check == null ? Shape.HashOf(known.Text) : known.Types;
            await CheckAsync(game);
        }

        /// <summary>Reports a seat whose types do not fit. Returns false if no handler can learn of it.</summary>
        internal async Task<bool> ReportSeatAsync(string game, string reason)
        {
            if (Outdated == null)
            {
                return false;
            }
            Report(new OutdatedTypes(game, (await VersionsOfAsync(game)).SeatVersion, true, reason));
            return true;
        }

        internal async Task<string> ConfigAsync(string game, string name)
        {
            TypesAnnounced it = await VersionsOfAsync(game);
            return await ReadAsync(it.SeatVersion.Length > 0 ? it.SeatVersion : it.Version, "config/" + name);
        }

        private string Use(string game, string shape)
        {
            Known? known = Find(game);
            if (shape.Length > 0)
            {
                _known.Remove(known!);
                _known.Add(known?.Text == shape ? known : new Known(game, shape));
            }
            return game;
        }

        private Known? Find(string game) => _known.Find(it => it.Name == game);

        /// <summary>Only a Welcome says whether the cluster knows versions.</summary>
        private Task WelcomedAsync() => _session.UserId == 0 ? _session.Welcomed.NewTask() : Task.CompletedTask;

        private void Receive(Message message)
        {
            if (message is Welcome)
            {
                _isWelcomed = true;
                _known.ForEach(it => it.Types = it.Types == 0 ? Shape.HashOf(it.Text) : it.Types);
            }
            // The ticket of a party, or a restored one, names no game.
            if (message is Welcome or TicketEnded { Code: RefusalCode.ClientOutdated })
            {
                _announced.Clear();
                _known.TakeLast(GamesMax).ToList().ForEach(it => Announce(it.Name));
            }
        }

        /// <summary>Returns the reason for which the types do not fit, or null.</summary>
        private Task<string?> Check(Known known)
        {
            Deferred<string?> check = known.Check ?? new Deferred<string?>(_session.Loop);
            if (known.Check == null)
            {
                known.Check = check;
                _ = NegotiateAsync(known, check);
            }
            return check.NewTask();
        }

        /// <summary>
        /// The master knows only the hashes of its versions. So a client that fits one announces the hash of that.
        /// </summary>
        private async Task NegotiateAsync(Known known, Deferred<string?> check)
        {
            string? reason = null;
            try
            {
                if (await TrySendAsync(known) is { IsFitting: false, Version: { Length: > 0 } version })
                {
                    var read = new Deferred<string?>(_session.Loop);
                    _session.Loop.After(TypesMs, () => read.Resolve(null));
                    _ = ReadTypesAsync(version, known.Name, read);
                    string? text = await read.Task;
                    reason = text == null ? null : Shape.Parse(known.Text).Mismatch(Shape.Parse(text), "");
                    long types = text == null ? 0 : Shape.HashOf(reason == null ? text : known.Text);
                    // The application may have changed to other types of this game.
                    if (types != known.Types && _known.Contains(known))
                    {
                        known.Types = types;
                        await TrySendAsync(known);
                    }
                    if (reason != null)
                    {
                        Report(new OutdatedTypes(known.Name, version, false, reason));
                    }
                }
            }
            finally
            {
                known.Check = null;
                check.Resolve(reason);
            }
        }

        private void Report(OutdatedTypes outdated) => _session.Loop.Post(() => Outdated.Raise(outdated));

        private async Task<TypesAnnounced> VersionsOfAsync(string game)
        {
            await WelcomedAsync();
            Announce(game);
            return await SendAsync(Find(game) ?? new Known(game, ""));
        }

        private async Task<TypesAnnounced> SendAsync(Known known)
        {
            _announced.RemoveAll(it => it.Name == known.Name);
            _announced.Add(known);
            _announced.RemoveRange(0, Math.Max(0, _announced.Count - GamesMax));
            return await _session.RequestAsync(new AnnounceTypes { GameType = known.Name, Types = known.Types });
        }

        private async Task<TypesAnnounced?> TrySendAsync(Known known)
        {
            try
            {
                return await SendAsync(known);
            }
            catch (RefusalException)
            {
                _announced.Remove(known);
                return null;
            }
        }

        private async Task ReadTypesAsync(string version, string game, Deferred<string?> read)
        {
            try
            {
                read.Resolve(await ReadAsync(version, "types/" + game));
            }
            catch (RefusalException)
            {
                read.Resolve(null);
            }
        }

        /// <summary>
        /// The balance data of services is that of the current version. So the first part shows if a copy is valid.
        /// </summary>
        private async Task<string> ReadAsync(string version, string path)
        {
            if (version.Length == 0)
            {
                throw new RefusalException(RefusalCode.VersionUnknown, "The game has no version");
            }
            (string Version, string Source, string Text) file = _files.GetValueOrDefault(path);
            if (file.Version == version &&
                !(file.Source.Length > 0 && path.StartsWith("config/", StringComparison.Ordinal)))
            {
                return file.Text;
            }
            var bytes = new List<byte>();
            string source = "";
            for (bool hasMore = true; hasMore;)
            {
                VersionFileRead read = await _session.RequestAsync(
                    new ReadVersionFile { Version = version, PartOffset = bytes.Count, Path = path });
                if (bytes.Count > 0 && read.Version != source)
                {
                    return await ReadAsync(version, path);
                }
                source = read.Version;
                if (source.Length > 0 && source == file.Source)
                {
                    return file.Text;
                }
                bytes.AddRange(read.Part);
                hasMore = bytes.Count < read.FileLength && read.Part.Length > 0;
            }
            _files[path] = (version, source, Encoding.UTF8.GetString(bytes.ToArray()));
            return _files[path].Text;
        }

        private sealed class Known
        {
            internal Known(string name, string text) =>
                (Name, Text, Types) = (name, text, text.Length == 0 ? 0 : Shape.HashOf(text));

            internal string Name { get; }

            /// <summary>The own shape; empty for a game of bytes.</summary>
            internal string Text { get; }

            /// <summary>The hash to announce: of the own shape, or of a version's shape that it fits.</summary>
            internal long Types { get; set; }

            internal Deferred<string?>? Check { get; set; }
        }
    }
}
