using System.Collections.Generic;

namespace Muster
{
    /// <summary>A player as its engine server sees it.</summary>
    public sealed class EnginePlayer
    {
        internal EnginePlayer(object? tree) => Tree = tree;

        /// <summary>
        /// All fields, for <see cref="Json"/>. Only a check has guild, ticket, joinData, balances and documents.
        /// </summary>
        public object? Tree { get; }

        /// <summary>Names the player in the requests of the server.</summary>
        public string Id => TextOf("id");

        public string Name => TextOf("name");

        /// <summary>Empty for a visitor.</summary>
        public string Account => TextOf("account");

        public int Seat => (int)(long)Json.Member(Tree, "seat")!;

        /// <summary>From 1; 0 for none.</summary>
        public int Team => (int)(long)Json.Member(Tree, "team")!;

        public bool HasLeft => TextOf("state") == "left";

        public IReadOnlyDictionary<string, long> Balances =>
            Json.AsMap(Json.Member(Tree, "balances"), it => (string)it!, it => (long)it!);

        /// <summary>The tree of a document by its collection and name, or null.</summary>
        public object? this[string collection, string name] =>
            Json.Member(Json.Member(Json.Member(Tree, "documents"), collection), name);

        private string TextOf(string key) => (string)Json.Member(Tree, key)!;
    }
}
