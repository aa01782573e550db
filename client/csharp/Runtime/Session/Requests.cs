using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>
    /// Requests to the master. They are sent in order, and again with the same number, to be applied once.
    /// </summary>
    internal sealed class Requests
    {
        private const int SentMax = 8;

        /// <summary>Oldest first. Each gets its number when it is first sent.</summary>
        private readonly List<Request> _pending = new();
        private readonly Session _session;
        private long _lastSeq;

        internal Requests(Session session) => _session = session;

        internal bool IsAllSent => _pending.TrueForAll(request => request.IsSent);

        internal Task<Message> Add(Message message)
        {
            var reply = new Deferred<Message>(_session.Loop);
            _pending.Add(new Request(message, reply));
            Send();
            return reply.Task;
        }

        /// <summary>Sends the requests that are due. One that must wait delays the later ones.</summary>
        internal void Send()
        {
            foreach (Request request in _pending.Take(SentMax).Where(it => !it.IsSent))
            {
                request.Message.RequestSeq = request.Seq > 0 ? request.Seq : _lastSeq + 1;
                if (!_session.Transmit(request.Message))
                {
                    return;
                }
                (request.Seq, request.IsSent) = (request.Message.RequestSeq, true);
                _lastSeq = Math.Max(_lastSeq, request.Seq);
            }
        }

        /// <summary>The replies to the requests that the master has applied follow.</summary>
        internal void OnWelcome(long appliedSeq)
        {
            _lastSeq = Math.Max(_lastSeq, appliedSeq);
            _pending.ForEach(request => request.IsSent = request.Seq > 0 && request.Seq <= appliedSeq);
        }

        internal void OnReply(Message reply)
        {
            Request? request = _pending.Find(it => it.Seq == reply.RequestSeq);
            if (request == null)
            {
                return;
            }
            // After such a refusal by the session node, only the same request again shows what the master has decided.
            if (reply is Refused { EventSeq: 0 } undecided && RefusalClass.Undecided(undecided.Code))
            {
                request.IsSent = false;
                return;
            }
            _pending.Remove(request);
            if (reply is Refused refused)
            {
                request.Reply.Reject(new RefusalException(refused.Code, refused.Sentence));
            }
            else
            {
                request.Reply.Resolve(reply);
            }
            Send();
        }

        /// <summary>Ends the requests whose replies a full mailbox has dropped.</summary>
        internal void OnResync(long appliedSeq) => Reject(request => request.Seq > 0 && request.Seq <= appliedSeq,
            new RefusalException(RefusalCode.ReplyLost, "The request was applied, but its reply is lost"));

        internal void GiveUpNewerThan(int version) => Reject(it => it.Seq > 0 && it.Message.SinceVersion > version,
            new RefusalException(RefusalCode.TemplateUnknown));

        internal void OnUserGone(RefusalException refusal)
        {
            _lastSeq = 0;
            Reject(_ => true, refusal);
        }

        private void Reject(Predicate<Request> isEnded, RefusalException refusal)
        {
            _pending.FindAll(isEnded).ForEach(request =>
                request.Reply.Reject(request.Seq > 0 ? refusal.WithUnknownOutcome() : refusal));
            _pending.RemoveAll(isEnded);
        }

        private sealed class Request
        {
            internal Request(Message message, Deferred<Message> reply) => (Message, Reply) = (message, reply);

            internal Message Message { get; }

            internal Deferred<Message> Reply { get; }

            internal long Seq { get; set; }

            internal bool IsSent { get; set; }
        }
    }
}
