using System;
using System.Collections.Generic;
using System.Linq;

namespace Muster
{
    /// <summary>The regions of the session nodes: the round trip to each, and the order of attempts.</summary>
    internal sealed class Regions
    {
        private const double WaitMs = 1_000;
        private const double PinnedWaitMs = 2_000;
        private const double RoundMs = 15_000;

        /// <summary>Further regions wait for the next round, and further nodes of a region are not tried.</summary>
        private const int ProbesMax = 16;
        private const int NodesMax = 3;

        /// <summary>A region that is nearer by no more than this is not worth a move.</summary>
        private const int NoiseMs = 10;
        private const int UnknownMs = 10_000;
        private const int PinnedMs = -1_000;

        /// <summary>After so many failed attempts a region follows all others.</summary>
        private const int AttemptsMax = 2;

        private readonly Func<Uri, Transport> _open;
        private readonly Random _random;
        private readonly string _pinned;
        private readonly Dictionary<string, int> _latenciesMs = new();
        /// <summary>The failed attempts in each region since the last Welcome.</summary>
        private readonly Dictionary<string, int> _failures = new();
        private readonly List<(string Region, RegionProbe Probe)> _probes = new();
        private List<SessionNode> _nodes = new();
        private double? _roundMs;
        private bool _isInRound;

        internal Regions(Func<Uri, Transport> open, Random random, string pinned) =>
            (_open, _random, _pinned) = (open, random, pinned);

        /// <summary>True while a first login waits for the measurement.</summary>
        internal bool IsAwaited => _probes.Count > 0 &&
            Loop.NowMs - _roundMs < (_probes.Exists(it => it.Region == _pinned) ? PinnedWaitMs : WaitMs);

        /// <summary>
        /// A region that appears later waits for the next round, since all clients get that list at once.
        /// </summary>
        internal void OnList(List<SessionNode> nodes)
        {
            _nodes = nodes;
            _latenciesMs.Keys.Where(it => NodesOf(it).Count == 0).ToList().ForEach(it => _latenciesMs.Remove(it));
            if (_roundMs == null)
            {
                BeginRound();
            }
        }

        /// <summary>Returns true if a round has ended.</summary>
        internal bool Poll()
        {
            if (!_isInRound && Loop.NowMs - _roundMs >= RoundMs)
            {
                BeginRound();
            }
            _probes.RemoveAll(it => it.Probe.Poll());
            bool hasEnded = _isInRound && _probes.Count == 0;
            _isInRound = _probes.Count > 0;
            return hasEnded;
        }

        internal void Close()
        {
            _probes.ForEach(it => it.Probe.Dispose());
            _probes.Clear();
            _roundMs = null;
        }

        internal void OnWelcome() => _failures.Clear();

        internal void OnFailure(string region, bool isCut) => _failures[region] =
            _failures.GetValueOrDefault(region) + (isCut || NodesOf(region).Count == 1 ? AttemptsMax : 1);

        /// <summary>Returns a random node of the nearest region that has not failed.</summary>
        internal SessionNode NearestOf(List<SessionNode> nodes)
        {
            long least = nodes.Min(node => Rank(node.Region));
            List<SessionNode> nearest = nodes.FindAll(node => Rank(node.Region) == least);
            return nearest[_random.Next(nearest.Count)];
        }

        /// <summary>Returns the address of a node that is worth a move, or null.</summary>
        internal Uri? NearerThan(string present) =>
            _latenciesMs.Count > 0 && NearestOf(_nodes) is SessionNode node &&
            Rank(node.Region) + NoiseMs < Rank(present) && DistanceMs(node.Region) < DistanceMs(present) ?
                node.Url : null;

        /// <summary>
        /// Nearest first. The round trip of a connection stands in for a region without a measurement.
        /// </summary>
        internal IEnumerable<KeyValuePair<string, int>> Latencies(string present, double roundTripMs) =>
            (present.Length == 0 || _latenciesMs.ContainsKey(present) ? _latenciesMs :
                _latenciesMs.Append(new(present, (int)Math.Round(roundTripMs)))).OrderBy(it => it.Value);

        /// <summary>A player that has pinned a region is matched only there.</summary>
        internal IEnumerable<KeyValuePair<string, int>> TicketLatencies(string present, double roundTripMs) =>
            Latencies(present, roundTripMs).Where(it => present != _pinned || present.Length == 0 || it.Key == present);

        private long Rank(string region) =>
            _failures.GetValueOrDefault(region) / AttemptsMax * 2L * UnknownMs + DistanceMs(region);

        /// <summary>A pinned region is the nearest, if it has replied.</summary>
        private int DistanceMs(string region) =>
            !_latenciesMs.TryGetValue(region, out int ms) ? UnknownMs : region == _pinned ? PinnedMs : ms;

        private List<SessionNode> NodesOf(string region) => _nodes.FindAll(node => node.Region == region);

        /// <summary>Measures the regions that have no round trip.</summary>
        private void BeginRound()
        {
            (_roundMs, _isInRound) = (Loop.NowMs, true);
            List<string> names = _nodes.Select(node => node.Region).Where(it => it.Length > 0).Distinct().ToList();
            IEnumerable<string> unmeasured = names.Where(it => names.Count > 1 && !_latenciesMs.ContainsKey(it));
            foreach (string region in unmeasured.Take(ProbesMax))
            {
                _probes.Add((region, new RegionProbe(_open, NodesOf(region).OrderBy(_ => _random.Next()).Take(NodesMax),
                    ms => _latenciesMs[region] = Math.Min(ms, _latenciesMs.GetValueOrDefault(region, ms)))));
            }
        }
    }
}
