using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    public sealed class StoredDocument
    {
        internal StoredDocument(long version, byte[] bytes) => (Version, Bytes) = (version, bytes);

        public long Version { get; }

        public byte[] Bytes { get; }

        public string Text => Encoding.UTF8.GetString(Bytes);
    }

    /// <summary>The strength of a player in a queue.</summary>
    public sealed class Rating
    {
        private readonly string _json;

        internal Rating(string json) => _json = json;

        public double Mean => Number("mean");

        public double Deviation => Number("deviation");

        public double Volatility => Number("volatility");

        public int Games => (int)Number("games");

        /// <summary>The document is a flat object of numbers, and .NET Standard has no parser of JSON.</summary>
        private double Number(string key) => double.Parse(
            Regex.Match(_json, $"\"{key}\"\\s*:\\s*([^,}}]+)").Groups[1].Value, CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// The documents and balances of the account. docs/games/saving.md says what a player may read and write.
    /// </summary>
    public sealed class Store
    {
        /// <summary>The expected version of a document that must not exist yet.</summary>
        public const long Absent = 0;

        /// <summary>The expected version that always fits.</summary>
        public const long AnyVersion = -1;

        private const int PartBytes = 4_096;

        private readonly Session _session;

        internal Store(Session session) => _session = session;

        public async Task<IReadOnlyDictionary<string, long>> BalancesAsync()
        {
            var balances = new Dictionary<string, long>();
            for (long version = 0; ;)
            {
                BalancesRead page = await _session.RequestAsync(
                    new ReadBalances { TakesParts = true, Start = balances.Count, Version = version });
                balances = page.Version == version ? balances : new();
                version = page.Version;
                page.Balances.ForEach(it => balances[it.Asset] = it.Amount);
                if (!page.HasMore)
                {
                    return balances;
                }
            }
        }

        /// <summary>
        /// Passes all balances to a listener: now, after each change, and after a reconnect. Quick changes may share a
        /// call, and a call may repeat the balances. Dispose of the result to stop the watch.
        /// </summary>
        public IDisposable WatchBalances(Action<IReadOnlyDictionary<string, long>> listener) =>
            new AccountWatch(_session, followsGame: true, async watch =>
            {
                var balances = await BalancesAsync();
                _session.Loop.Post(() => (watch.IsOn ? listener : null)?.Invoke(balances));
            });

        /// <summary>Returns null if there is no such document. A public collection may have another owner.</summary>
        public Task<StoredDocument?> ReadAsync(string collection, string name, long owner = 0) => ReadAsync(
            _session, start => new ReadDocument { Collection = collection, Name = name, Owner = owner, Start = start });

        public Task<IReadOnlyList<DocumentsListedDocumentsEntry>> ListAsync(string collection) =>
            ListAsync(_session, after => new ListDocuments { Collection = collection, AfterName = after });

        /// <summary>Returns the new version. A write is applied once, and waits while the store is away.</summary>
        public async Task<long> WriteAsync(
            string collection, string name, byte[] bytes, long expectedVersion = AnyVersion) =>
            (await _session.RequestAsync(
                Enumerable.Range(0, Math.Max(1, (bytes.Length + PartBytes - 1) / PartBytes)).Select(
                    i => new WriteDocument
                {
                    Collection = collection,
                    Name = name,
                    ExpectedVersion = expectedVersion,
                    TotalBytes = bytes.Length,
                    Start = i * PartBytes,
                    Part = bytes[(i * PartBytes)..Math.Min(bytes.Length, (i + 1) * PartBytes)],
                }).ToArray())).Version;

        public Task DeleteAsync(string collection, string name, long expectedVersion = AnyVersion) =>
            _session.RequestAsync(
                new DeleteDocument { Collection = collection, Name = name, ExpectedVersion = expectedVersion });

        /// <summary>Returns null before the first rated match in the queue.</summary>
        public async Task<Rating?> RatingAsync(string queue, long owner = 0) =>
            await ReadAsync("ratings", queue, owner) is StoredDocument document ? new Rating(document.Text) : null;

        internal static async Task<IReadOnlyDictionary<string, long>> BalancesAsync(
            Session session, IRequest<BalancesRead> call) =>
            (await session.RequestAsync(call)).Balances.ToDictionary(it => it.Asset, it => it.Amount);

        /// <summary>Reads a document part by part, and starts again if the document changes in between.</summary>
        internal static async Task<StoredDocument?> ReadAsync(Session session, Func<int, IRequest<DocumentRead>> partAt)
        {
            var bytes = new List<byte>();
            try
            {
                for (long version = 0; ;)
                {
                    DocumentRead reply = await session.RequestAsync(partAt(bytes.Count));
                    bytes = bytes.Count > 0 && reply.Version != version ? new() : bytes.Concat(reply.Part).ToList();
                    version = reply.Version;
                    if (bytes.Count >= reply.TotalBytes)
                    {
                        return new StoredDocument(version, bytes.ToArray());
                    }
                }
            }
            catch (RefusalException refusal) when (refusal.Code == RefusalCode.DocumentUnknown)
            {
                return null;
            }
        }

        internal static async Task<IReadOnlyList<DocumentsListedDocumentsEntry>> ListAsync(
            Session session, Func<string, IRequest<DocumentsListed>> pageAfter)
        {
            var documents = new List<DocumentsListedDocumentsEntry>();
            for (bool hasMore = true; hasMore;)
            {
                DocumentsListed page = await session.RequestAsync(pageAfter(documents.LastOrDefault()?.Name ?? ""));
                documents.AddRange(page.Documents);
                hasMore = page.HasMore;
            }
            return documents;
        }
    }
}
