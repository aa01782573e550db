using System;
using System.Collections.Generic;
using Muster.Protocol;

namespace Muster
{
    /// <summary>Measures the round trip to one region, with heartbeats on a connection that has no login.</summary>
    internal sealed class RegionProbe : IDisposable
    {
        private const int Samples = 3;
        private const double StepMs = 2_000;

        private readonly Func<Uri, Transport> _open;
        private readonly Queue<SessionNode> _spareNodes;
        private readonly Action<int> _onSampleMs;
        /// <summary>Null after the end.</summary>
        private Transport? _transport;
        private int _samples;
        private bool _isWaiting;
        private double _stepMs;

        /// <summary>Begins with the first node. The next one is tried if a node gives no sample.</summary>
        internal RegionProbe(Func<Uri, Transport> open, IEnumerable<SessionNode> nodes, Action<int> onSampleMs)
        {
            (_open, _spareNodes, _onSampleMs) = (open, new Queue<SessionNode>(nodes), onSampleMs);
            EndAttempt();
        }

        /// <summary>Returns true once the probe has ended.</summary>
        internal bool Poll()
        {
            Transport transport = _transport!;
            transport.Poll();
            while (_isWaiting && transport.Incoming.TryDequeue(out (byte[] Bytes, double Ms) frame))
            {
                // The node's own heartbeats have no ClientNs.
                if (Connection.Decode(frame.Bytes) is SessionHeartbeat { ClientNs: > 0 })
                {
                    (_samples, _isWaiting) = (_samples + 1, false);
                    _onSampleMs((int)Math.Round(Math.Max(0, frame.Ms - _stepMs)));
                }
            }
            if (_samples < Samples && transport.WasOpened && transport.Failure == null && !_isWaiting)
            {
                (_isWaiting, _stepMs) = (true, Loop.NowMs);
                transport.Send(new PlayerHeartbeat { ClientNs = 1 }.Encode());
            }
            else if (_samples == Samples || transport.Failure != null || Loop.NowMs - _stepMs >= StepMs)
            {
                EndAttempt();
            }
            return _transport == null;
        }

        public void Dispose() => _transport?.Dispose();

        private void EndAttempt()
        {
            Dispose();
            _transport = _samples == 0 && _spareNodes.Count > 0 ? _open(_spareNodes.Dequeue().Url) : null;
            (_isWaiting, _stepMs) = (false, Loop.NowMs);
        }
    }
}
