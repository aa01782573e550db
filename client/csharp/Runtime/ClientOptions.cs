using System;
using System.Collections.Generic;
using System.Net.Security;

namespace Muster
{
    /// <summary>Keeps the login across a restart, as Unity's PlayerPrefs can. Protect it like a password.</summary>
    public interface IStorage
    {
        /// <summary>Returns null or an empty text for an unknown key.</summary>
        string? Load(string key);

        void Save(string key, string value);
    }

    /// <summary>The cluster of a client, and its player.</summary>
    public sealed class ClientOptions
    {
        /// <param name="auth">The player.</param>
        /// <param name="addresses">
        /// One or more session nodes, which name the others: tcp://host:port, tls://host:port, ws://… or wss://….
        /// </param>
        public ClientOptions(Auth auth, params string[] addresses) => (Auth, Addresses) = (auth, addresses);

        public Auth Auth { get; }

        public IReadOnlyList<string> Addresses { get; }

        /// <summary>With a storage, a restart keeps the account of a guest, the seat and the ticket.</summary>
        public IStorage? Storage { get; set; }

        /// <summary>The beginning of the keys in the storage, for an application with several clusters.</summary>
        public string StorageKey { get; set; } = "muster";

        /// <summary>Decides on the certificate of a node. Without it, the system's authorities are trusted.</summary>
        public RemoteCertificateValidationCallback? ValidateCertificate { get; set; }

        /// <summary>False keeps play on the connection, also where the session node offers UDP.</summary>
        public bool Datagrams { get; set; } = true;

        /// <summary>The region that the player prefers to the nearest one, as long as it replies.</summary>
        public string Region { get; set; } = "";

        /// <summary>
        /// Begins each connection, in place of the sockets of .NET. If <see cref="Datagrams"/> is also false, the
        /// client needs no thread. Heartbeats are then sent only by <see cref="MusterClient.Poll"/>.
        /// </summary>
        public Func<Uri, ITransport>? OpenTransport { get; set; }

        internal List<(string Name, string Shape)> Games { get; } = new();

        /// <summary>
        /// Adds one of up to four games in which the player may get a seat without asking: from a party or a transfer.
        /// </summary>
        public ClientOptions WithGame<TState>(Game<TState> game) where TState : class
        {
            Games.Add((game.Name, game.ShapeText));
            return this;
        }
    }
}
