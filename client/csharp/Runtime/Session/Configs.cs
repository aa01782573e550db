using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;
using Muster.Protocol;
using Muster.Typed;

namespace Muster
{
    /// <summary>
    /// The balance data that the game has got last. Calls name it, and the game learns of newer data.
    /// </summary>
    internal sealed class Configs
    {
        private const int EntriesBytesMax = 4_096;

        private readonly Dictionary<string, (string Game, long Hash)> _shown = new();
        private readonly Session _session;
        private bool _isDue;
        private bool _isChecking;

        internal Configs(Session session)
        {
            _session = session;
            session.Received += message => _isDue |= message is Welcome && _shown.Count > 0 ||
                message is VersionReplaced or CallRefused { Code: RefusalCode.ConfigChanged };
            session.SecondPassed += () => _ = CheckAsync();
        }

        internal event Action<string>? Changed;

        /// <summary>The field Configs of CallService.</summary>
        internal string Entries { get; private set; } = "";

        internal async Task<string> HandOutAsync(string game, string name)
        {
            string text = await _session.Versions.ConfigAsync(game, name);
            _shown[name] = (game, Shape.HashOf(text));
            string all = string.Concat(_shown.Select(it => FormattableString.Invariant($"{it.Key}={it.Value.Hash};")));
            Entries = all.Substring(0, Math.Min(all.Length, EntriesBytesMax));
            return text;
        }

        private async Task CheckAsync()
        {
            if (!_isDue || _isChecking || Changed == null)
            {
                return;
            }
            (_isDue, _isChecking) = (false, true);
            foreach (string name in _shown.Keys.ToList())
            {
                try
                {
                    if (Shape.HashOf(await _session.Versions.ConfigAsync(_shown[name].Game, name)) != _shown[name].Hash)
                    {
                        _session.Loop.Post(() => Changed.Raise(name));
                    }
                }
                catch (RefusalException refusal)
                {
                    _isDue |= refusal.Code != RefusalCode.VersionUnknown;
                }
            }
            _isChecking = false;
        }
    }
}
