using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>
    /// Calls to world nodes and queries of replicas. No node stores one, so each is repeated until a reply.
    /// </summary>
    internal sealed class Calls
    {
        private const int CallsMax = 256;

        /// <summary>The replies to so many calls fit into the session node's buffer for one player.</summary>
        private const int SentMax = 8;
        private const int AttemptsMax = 12;
        private const double RepeatMs = 1_000;

        private readonly List<Call> _pending = new();
        private readonly Session _session;
        private long _lastId;

        internal Calls(Session session) => _session = session;

        /// <summary>True if a refused call, query or login is repeated.</summary>
        internal static bool IsTemporary(RefusalCode code, long untilMs = 0) =>
            RefusalClass.Temporary(code) && (code != RefusalCode.NoWorldNode || untilMs != 0);

        internal long NextId() => ++_lastId;

        /// <summary>Adds a call. A write waits for the earlier writes, and is repeated without a limit.</summary>
        internal Task<Message> Add(IReadOnlyList<Message> parts, bool isWrite)
        {
            if (_pending.Count == CallsMax)
            {
                throw new RefusalException(RefusalCode.CallsTooMany);
            }
            var reply = new Deferred<Message>(_session.Loop);
            _pending.Add(new Call(NextId(), parts, isWrite, reply));
            Send();
            return reply.Task;
        }

        /// <summary>Sends what is due. Each attempt goes to the next world node.</summary>
        internal void Send()
        {
            if (_pending.Count == 0 || !_session.Connection.IsAttached)
            {
                return;
            }
            Call? write = _pending.Find(it => it.IsWrite);
            foreach (Call call in _pending.Where(it => !it.IsWrite || it == write).Take(SentMax)
                .Where(it => it.DueMs <= Loop.NowMs).ToList())
            {
                if (!call.IsWrite && call.Attempts == AttemptsMax)
                {
                    Take(call).Reject(new RefusalException(RefusalCode.CallTimedOut).WithUnknownOutcome());
                    continue;
                }
                foreach (Message part in call.Parts)
                {
                    (part.CallId, part.Attempt) = (call.Id, call.Attempts & 0x7F);
                    _session.Connection.Send(part);
                }
                call.DueMs = Loop.NowMs + RepeatMs * Math.Min(3, 1 + call.Attempts++ / 2);
            }
        }

        /// <summary>
        /// An earlier attempt of a write may be stored, so the lack of a world node never refuses a write.
        /// </summary>
        internal void OnReply(Message reply)
        {
            Call? call = _pending.Find(it => it.Id == reply.CallId);
            (RefusalCode code, long untilMs, string sentence) = reply switch
            {
                Refused refused => (refused.Code, 0L, refused.Sentence),
                CallRefused refused => (refused.Code, refused.UntilMs, refused.Detail),
                _ => (RefusalCode.None, 0L, ""),
            };
            if (call != null && reply is ServiceReplied replied)
            {
                replied.Result = call.Result += replied.Result;
            }
            if (call?.Parts[0] is CallService request && reply is ServiceReplied { NextStart: > 0 } part)
            {
                // The call keeps its place and its world node. The new id drops the repeats of the last part.
                (request.Start, call.Id, call.Attempts, call.DueMs) = (part.NextStart, NextId(), call.Attempts - 1, 0);
            }
            else if (call != null && code == RefusalCode.None)
            {
                Take(call).Resolve(reply);
            }
            else if (call != null && !IsTemporary(code, untilMs) && !(call.IsWrite && code == RefusalCode.NoWorldNode))
            {
                Take(call).Reject(new RefusalException(code, sentence)
                {
                    UntilMs = untilMs,
                    IsOutcomeUnknown = code == call.Parts[0].UnknownAfter,
                });
            }
            Send();
        }

        internal void GiveUpNewerThan(int version) =>
            _pending.FindAll(call => call.Attempts > 0 && call.Parts[0].SinceVersion > version).ForEach(call =>
                Take(call).Reject(new RefusalException(RefusalCode.TemplateUnknown).WithUnknownOutcome()));

        internal void OnWelcome() => _pending.ForEach(call => call.DueMs = 0);

        internal void OnClosed(RefusalException refusal) => _pending.ToList()
            .ForEach(call => Take(call).Reject(call.Attempts > 0 ? refusal.WithUnknownOutcome() : refusal));

        private Deferred<Message> Take(Call call)
        {
            _pending.Remove(call);
            return call.Reply;
        }

        private sealed class Call
        {
            internal Call(long id, IReadOnlyList<Message> parts, bool isWrite, Deferred<Message> reply) =>
                (Id, Parts, IsWrite, Reply) = (id, parts, isWrite, reply);

            internal long Id { get; set; }

            /// <summary>The parts of the result of a service so far.</summary>
            internal string Result { get; set; } = "";

            internal IReadOnlyList<Message> Parts { get; }

            internal bool IsWrite { get; }

            internal Deferred<Message> Reply { get; }

            internal int Attempts { get; set; }

            internal double DueMs { get; set; }
        }
    }
}
