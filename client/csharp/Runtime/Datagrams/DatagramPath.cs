using System;
using System.Collections.Generic;
using System.Linq;
using Muster.Protocol;
using static System.Buffers.Binary.BinaryPrimitives;

namespace Muster
{
    /// <summary>
    /// The player's end of the datagrams beside a connection. docs/reference/datagrams.md has the rules and their
    /// reasons.
    /// </summary>
    internal sealed class DatagramPath
    {
        internal const int HeaderBytes = 18;
        internal const int BodyBytesMax = 1_100;

        private const int UnackedBytesMax = 4_096;
        private const double RepeatMs = 60;
        private const double CopyMs = 8;
        private const int CopyLossMax = 42;
        private const double AckMs = 70;
        private const double StallMs = 400;
        private const double ProbeMinMs = 200;
        private const double ProbeMaxMs = 5_000;
        private const int LossMax = 85;
        private const double RepeatedBytesPerMs = 32;
        private const double RepeatBurstMs = 250;
        private const double DelayMaxMs = 120;
        private const double HoldMinMs = 5_000;
        private const double HoldMaxMs = 80_000;
        private const double SoonMs = 10_000;
        private const double DeadMs = 800;
        private const int NumberMax = int.MaxValue - UnackedBytesMax;

        private readonly Action<byte[]> _write;
        private readonly Action<byte[]> _transmit;
        /// <summary>The latest messages. The first has the number after <see cref="_base"/>.</summary>
        private readonly List<byte[]> _unacked = new();
        private long _base;
        private long _acked;
        private long _transmitted;
        private long _secured;
        private long _nextWritten = 1;
        private int _packet;
        private int _downPacket;
        private int _highest;
        private long _received;
        private long _nextRead;
        private int _stalePacket;
        private double _loss;
        private int _peerLoss;
        private double _progressMs;
        private double _transmittedMs;
        private double _repeatMs;
        private double _repeatIntervalMs;
        private double _repeatsPaidMs;
        private (long Packet, double SentMs) _timed;
        private double _shortestMs = double.PositiveInfinity;
        private int _lateSamples;
        private double _fellBackMs = double.NegativeInfinity;
        private double _holdMs;
        private double _stuckMs = double.PositiveInfinity;
        private double _probeMs;
        private double _probeIntervalMs = ProbeMinMs;
        private double _ackMs = double.PositiveInfinity;

        internal DatagramPath(Action<byte[]> write, Action<byte[]> transmit)
        {
            (_write, _transmit) = (write, transmit);
            write(new PlayerNumbering { NextSeq = 1 }.Encode());
        }

        internal bool IsUp { get; private set; }

        /// <summary>True if datagrams pass but the connection does not, as after a change of the address.</summary>
        internal bool IsConnectionDead { get; private set; }

        internal double Loss => Math.Max(_loss, _peerLoss / 256.0);

        /// <summary>The new messages of datagrams. They precede the next message on the connection.</summary>
        internal Queue<byte[]> Incoming { get; } = new();

        private long Last => _base + _unacked.Count;

        private bool IsUnusable => _peerLoss > LossMax || _lateSamples >= 2 || Loop.NowMs - _fellBackMs < _holdMs ||
            Math.Max(_packet, Math.Max(Last, _received)) >= NumberMax;

        internal void Send(byte[] frame, bool isPlay)
        {
            _progressMs = _acked == Last ? Loop.NowMs : _progressMs;
            _unacked.Add(frame);
            bool isQueued = IsUp && HeaderBytes + 2 + frame.Length <= BodyBytesMax &&
                BytesOf(0, _unacked.Count) <= UnackedBytesMax;
            if (!isQueued || !isPlay || _acked < _base)
            {
                Secure();
            }
            RemoveUpTo(isQueued ? _base : Last);
            TransmitMessages(Loop.NowMs);
        }

        /// <summary>Call it after all that has arrived, which may acknowledge messages.</summary>
        internal void Poll()
        {
            double nowMs = Loop.NowMs;
            if (IsUp && (_acked < Last && nowMs - _progressMs >= StallMs || IsUnusable))
            {
                Secure();
                (IsUp, _downPacket, _probeMs, _probeIntervalMs) = (false, _packet, 0, ProbeMinMs);
                _holdMs = nowMs - _fellBackMs < _holdMs + SoonMs ?
                    Math.Max(HoldMinMs, Math.Min(HoldMaxMs, 2 * _holdMs)) : _lateSamples > 0 ? HoldMinMs : 0;
                (_timed, _lateSamples, _fellBackMs) = (default, 0, nowMs);
            }
            TransmitMessages(nowMs);
            if (nowMs >= (IsUp ? _transmittedMs + ProbeMaxMs : _probeMs))
            {
                _probeMs = nowMs + _probeIntervalMs;
                _probeIntervalMs = Math.Min(ProbeMaxMs, 2 * _probeIntervalMs);
                Transmit(0, 0, 1);
            }
            else if (nowMs >= _ackMs)
            {
                Transmit(0, 0);
            }
        }

        internal void AcknowledgeWithin(double delayMs) => _ackMs = Math.Min(_ackMs, Loop.NowMs + delayMs);

        internal void OnNumbering(long next, int lastPacket)
        {
            _stalePacket = next - 1 > _received ? lastPacket : _stalePacket;
            (_nextRead, _received) = (next, Math.Max(_received, next - 1));
        }

        /// <summary>Counts a numbered message on the connection. Returns false if a datagram has brought it.</summary>
        internal bool OnRead()
        {
            if (_nextRead > 0)
            {
                if (_nextRead++ <= _received)
                {
                    return false;
                }
                _received++;
                AcknowledgeWithin(IsUp ? AckMs : double.PositiveInfinity);
            }
            return true;
        }

        /// <summary>
        /// Receives an authentic body. Returns false and drops it unless it is the newest, since the newest has
        /// repeated its messages.
        /// </summary>
        internal bool OnDatagram(ReadOnlySpan<byte> body)
        {
            int packet = ReadInt32LittleEndian(body);
            int acked = ReadInt32LittleEndian(body[8..]);
            if (packet <= _highest || acked > Last)
            {
                return false;
            }
            _loss = (1 - (1 - _loss) * Math.Pow(31 / 32.0, Math.Min(packet - _highest - 1, 4))) * 31 / 32;
            (_highest, _peerLoss) = (packet, body[17]);
            _progressMs = IsUp && acked <= _acked ? _progressMs : Loop.NowMs;
            IsUp |= ReadInt32LittleEndian(body[4..]) > _downPacket && !IsUnusable;
            _probeIntervalMs = _peerLoss > LossMax ? ProbeMinMs : _probeIntervalMs;
            OnEcho(ReadInt32LittleEndian(body[4..]));
            _stuckMs = acked >= _base ? double.PositiveInfinity :
                acked > _acked ? Loop.NowMs : Math.Min(Loop.NowMs, _stuckMs);
            IsConnectionDead = Loop.NowMs - _stuckMs >= DeadMs;
            (_acked, _secured) = (Math.Max(_acked, acked), Math.Max(_secured, acked));
            RemoveUpTo(acked);
            AcknowledgeWithin((body[16] & 1) != 0 ? 0 : body.Length > HeaderBytes ? AckMs : double.PositiveInfinity);
            long number = ReadInt32LittleEndian(body[12..]);
            for (body = body[HeaderBytes..]; body.Length >= 2 && _nextRead > 0 && packet > _stalePacket; number++)
            {
                int end = Math.Min(body.Length, 2 + ReadUInt16LittleEndian(body));
                if (number == _received + 1)
                {
                    _received++;
                    Incoming.Enqueue(body[2..end].ToArray());
                }
                body = body[end..];
            }
            return true;
        }

        private void OnEcho(int packet)
        {
            if (_timed.Packet != 0 && packet >= _timed.Packet)
            {
                double tookMs = Loop.NowMs - _timed.SentMs;
                _lateSamples = tookMs - _shortestMs > DelayMaxMs ? _lateSamples + 1 : 0;
                _shortestMs = Math.Min(tookMs, (63 * _shortestMs + tookMs) / 64);
                _timed = default;
            }
        }

        private int BytesOf(int from, int to) => _unacked.Take(to).Skip(from).Sum(frame => 2 + frame.Length);

        private void RemoveUpTo(long number)
        {
            _unacked.RemoveRange(0, (int)Math.Max(0, number - _base));
            _base = Math.Max(_base, number);
        }

        private void Secure()
        {
            while (_secured < Last)
            {
                if (++_secured != _nextWritten)
                {
                    _write(new PlayerNumbering { NextSeq = _secured }.Encode());
                }
                _nextWritten = _secured + 1;
                _write(_unacked[(int)(_secured - _base - 1)]);
            }
        }

        private void TransmitMessages(double nowMs)
        {
            if (_secured == Last || _transmitted == Last && nowMs < _repeatMs)
            {
                return;
            }
            int repeated = (int)Math.Max(0, _transmitted - _base);
            bool mayRepeat = _repeatsPaidMs - nowMs < RepeatBurstMs;
            bool isNew = _transmitted < Last;
            bool isCopied = isNew && _peerLoss > 0 && _peerLoss <= CopyLossMax;
            _timed = isNew && _timed.Packet == 0 ? (_packet + 1, nowMs) : _timed;
            _repeatIntervalMs = isNew ? RepeatMs : _repeatIntervalMs + RepeatMs / 2;
            _repeatMs = nowMs + (isCopied ? CopyMs : _repeatIntervalMs);
            _repeatsPaidMs = Math.Max(nowMs, _repeatsPaidMs) +
                (mayRepeat ? BytesOf(0, repeated) : 0) / RepeatedBytesPerMs;
            for (int from = mayRepeat ? 0 : repeated, to = from; from < _unacked.Count; from = to)
            {
                for (int bytes = HeaderBytes; to < _unacked.Count && bytes + 2 + _unacked[to].Length <= BodyBytesMax;)
                {
                    bytes += 2 + _unacked[to++].Length;
                }
                Transmit(from, to);
            }
            _transmitted = Last;
        }

        /// <summary>The packet number is a nonce, so it must never repeat.</summary>
        private void Transmit(int from, int to, byte flags = 0)
        {
            (_ackMs, _transmittedMs) = (double.PositiveInfinity, Loop.NowMs);
            if (_packet == int.MaxValue || _received >= NumberMax)
            {
                return;
            }
            byte[] body = new byte[HeaderBytes + BytesOf(from, to)];
            WriteInt32LittleEndian(body, ++_packet);
            WriteInt32LittleEndian(body.AsSpan(4), _highest);
            WriteInt32LittleEndian(body.AsSpan(8), (int)_received);
            WriteInt32LittleEndian(body.AsSpan(12), (int)(_base + from + 1));
            (body[16], body[17]) = (flags, (byte)(_loss * 255));
            for (int i = from, at = HeaderBytes; i < to; at += 2 + _unacked[i++].Length)
            {
                WriteUInt16LittleEndian(body.AsSpan(at), (ushort)_unacked[i].Length);
                _unacked[i].CopyTo(body, at + 2);
            }
            _transmit(body);
        }
    }
}
