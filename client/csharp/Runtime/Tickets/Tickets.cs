using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>
    /// The ticket of the player in matchmaking. The seat of a ticket that <see cref="MatchAsync"/> has not submitted,
    /// as after a restart, arrives by <see cref="MusterClient.Seated"/>.
    /// </summary>
    public sealed class Tickets
    {
        private readonly Session _session;
        private readonly Func<NewSeat?> _latest;
        private Ticket? _ticket;

        internal Tickets(Session session, Func<NewSeat?> latest)
        {
            (_session, _latest) = (session, latest);
            session.Received += Receive;
            session.SecondPassed += Send;
            session.UserGone += refusal => End(refusal.Code, refusal.Message);
            session.Seated += seat => OnSeat(seat.Grant);
        }

        /// <summary>Answer the state Proposed with <see cref="Answer"/>.</summary>
        public event Action<TicketStatus>? StatusChanged;

        public event Action<MatchFound>? Found;

        /// <summary>Raised when a ticket has ended without a seat.</summary>
        public event Action<RefusalException>? Ended;

        /// <summary>The queues of the open ticket; empty if there is none.</summary>
        public IReadOnlyList<string> Queues => _ticket?.Request.Queues.ConvertAll(it => it.Queue) ?? new List<string>();

        /// <summary>
        /// Submits a ticket to one queue, or up to four, and returns the room of its match. Fails with AlreadySeated if
        /// another seat ends the ticket.
        /// </summary>
        public async Task<Room<TState>> MatchAsync<TState>(
            Game<TState> game, TicketOptions options, params string[] queues)
            where TState : class
        {
            long roomId = await Submit(
                queues, options.Encode(), Array.Empty<long>(), Login.RandomId(), _session.Versions.Use(game));
            return await NewSeat.TakeAsync(_latest()?.RoomId == roomId ? _latest() : null, game);
        }

        /// <summary>Ends the ticket, unless a match comes first.</summary>
        public void Cancel()
        {
            if (_ticket?.IsHeld == true)
            {
                End(RefusalCode.TicketCancelled, "");
            }
            else if (_ticket != null)
            {
                _ticket.IsCancelled = true;
                Send();
            }
        }

        /// <summary>Answers the match of the last status with the state Proposed.</summary>
        public void Answer(bool isAccepted)
        {
            if (_ticket != null && _ticket.ProposedMatchId != 0)
            {
                _ticket.Answer = isAccepted;
                Send();
            }
        }

        /// <summary>Submits this player's part of the ticket of its party, in place of an earlier part.</summary>
        internal void Follow(IEnumerable<string> queues, byte[] attributes, IEnumerable<long> party, long ticketId)
        {
            if (_ticket?.Request.TicketId != ticketId)
            {
                End(RefusalCode.TicketCancelled, "The party has submitted another ticket");
                _ = Submit(queues, attributes, party, ticketId, "");
            }
        }

        private Task<long> Submit(
            IEnumerable<string> queues, byte[] attributes, IEnumerable<long> party, long ticketId, string game)
        {
            if (_session.State == ConnectionState.Closed || _ticket != null)
            {
                throw new RefusalException(_ticket != null ? RefusalCode.TicketOpen : RefusalCode.NotLoggedIn);
            }
            Connection connection = _session.Connection;
            return Open(game, new SubmitTicket
            {
                TicketId = ticketId,
                EventSeq = _session.EventSeq,
                Attributes = TicketOptions.WithLatencies(
                    attributes, connection.Regions.TicketLatencies(connection.Region, connection.RoundTripMs)),
                Queues = queues.Select(queue => new SubmitTicketQueuesEntry { Queue = queue }).ToList(),
                Party = party.Select(userId => new SubmitTicketPartyEntry { UserId = userId }).ToList(),
            });
        }

        private void Restore(TicketRestored restored) => Open("", new SubmitTicket
        {
            TicketId = restored.TicketId,
            EventSeq = restored.EventSeq,
            CreatedMs = restored.CreatedMs,
            Proof = restored.Proof,
            Attributes = restored.Attributes,
            Queues = restored.Queues.ConvertAll(it => new SubmitTicketQueuesEntry { Queue = it.Queue }),
            Party = restored.Party.ConvertAll(it => new SubmitTicketPartyEntry { UserId = it.UserId }),
        });

        private Task<long> Open(string game, SubmitTicket request)
        {
            _ = request.Encode();
            var ticket = new Ticket(request, new Deferred<long>(_session.Loop)) { Game = game, Attempts = 1 };
            _ = HoldAsync(ticket, _session.Versions.CheckAsync(game));
            return ticket.Outcome.Task;
        }

        /// <summary>Makes a ticket the open one, and sends it after a check.</summary>
        private async Task HoldAsync(Ticket ticket, Task check)
        {
            try
            {
                _ticket = ticket;
                await check;
                ticket.IsHeld = false;
                Send();
            }
            catch (RefusalException refusal)
            {
                if (_ticket == ticket)
                {
                    End(refusal.Code, refusal.Message);
                }
            }
        }

        /// <summary>
        /// After a deployment during the wait, a new ticket replaces the ended one if the types still fit.
        /// </summary>
        private void OnEnded(TicketEnded ended, Ticket ticket)
        {
            if (ended.Code != RefusalCode.ClientOutdated || ticket.IsCancelled)
            {
                End(ended.Code, ended.Text.Length > 0 ? ended.Text : _ticket?.Detail ?? "");
                return;
            }
            var request = new SubmitTicket
            {
                TicketId = Login.RandomId(),
                EventSeq = ended.EventSeq,
                Attributes = ticket.Request.Attributes,
                Queues = ticket.Request.Queues,
            };
            _ = HoldAsync(new Ticket(request, ticket.Outcome) { Game = ticket.Game, Attempts = ticket.Attempts + 1 },
                _session.Versions.RecoverAsync(
                    ticket.Game, new RefusalException(ended.Code, ended.Text), ticket.Attempts));
        }

        private void Receive(Message message)
        {
            switch (message)
            {
                case Welcome when _ticket != null:
                    (_ticket.IsConfirmed, _ticket.ProposedMatchId, _ticket.Answer) = (false, 0, null);
                    Send();
                    break;
                case Resync when _ticket != null: _ticket.MayHaveMissedEnd = true; break;
                case TicketRestored restored when _ticket == null: Restore(restored); break;
                case TicketStatus status when status.TicketId == _ticket?.Request.TicketId:
                    OnStatus(status, _ticket);
                    break;
                case MatchFound match: OnFound(match); break;
                case TicketEnded ended when ended.EventSeq > _ticket?.Request.EventSeq:
                    OnEnded(ended, _ticket!);
                    break;
            }
        }

        private void OnFound(MatchFound match)
        {
            if (_ticket != null)
            {
                _ticket.MatchedId = match.InstanceId;
            }
            _session.Loop.Post(() => Found.Raise(match));
        }

        /// <summary>Another seat may end the ticket too. After a Resync, MatchFound may be lost.</summary>
        private void OnSeat(SeatGranted seat)
        {
            if (_ticket is not Ticket ticket || seat.KeepsTicket || _session.EventSeq <= ticket.Request.EventSeq)
            {
                return;
            }
            _ticket = null;
            if (seat.InstanceId == ticket.MatchedId || ticket.MayHaveMissedEnd && seat.GameType == ticket.Game)
            {
                ticket.Outcome.Resolve(seat.InstanceId);
            }
            else
            {
                ticket.Outcome.Reject(new RefusalException(RefusalCode.AlreadySeated));
            }
        }

        private void OnStatus(TicketStatus status, Ticket ticket)
        {
            _session.Loop.Post(() => StatusChanged.Raise(status));
            if (status.State != TicketState.Refused)
            {
                long matchId = status.State == TicketState.Proposed ? status.MatchId : 0;
                ticket.Answer = matchId == ticket.ProposedMatchId ? ticket.Answer : null;
                (ticket.IsConfirmed, ticket.MayHaveMissedEnd, ticket.ProposedMatchId) = (true, false, matchId);
                (ticket.Request.CreatedMs, ticket.Request.Proof) = (status.CreatedMs, status.Proof);
            }
            else if (status.Code == RefusalCode.TicketStale && ticket.MayHaveMissedEnd &&
                status.TicketEpoch <= _session.EventSeq)
            {
                End(status.Code, "");
            }
            else
            {
                ticket.Detail = status.Detail;
            }
        }

        private void End(RefusalCode code, string sentence)
        {
            if (_ticket != null)
            {
                var refusal = new RefusalException(code, sentence);
                _ticket.Outcome.Reject(refusal);
                _ticket = null;
                _session.Loop.Post(() => Ended.Raise(refusal));
            }
        }

        /// <summary>
        /// Each message may be repeated, so the present one is sent every second until it has an effect.
        /// </summary>
        private void Send()
        {
            Message? message = _ticket switch
            {
                { IsCancelled: true, Request: var it } =>
                    new CancelTicket { TicketId = it.TicketId, EventSeq = it.EventSeq },
                { IsConfirmed: false, IsHeld: false } => _ticket.Request,
                { Answer: bool answer } => new AnswerMatch { MatchId = _ticket.ProposedMatchId, IsAccepted = answer },
                _ => null,
            };
            if (message != null)
            {
                _session.Connection.Send(message);
            }
        }

        private sealed class Ticket
        {
            /// <summary>Of the refusal that precedes the end.</summary>
            internal string Detail { get; set; } = "";

            internal Ticket(SubmitTicket request, Deferred<long> outcome) => (Request, Outcome) = (request, outcome);

            internal SubmitTicket Request { get; }

            /// <summary>Ends with the instance of the match, when the player has its seat there.</summary>
            internal Deferred<long> Outcome { get; }

            /// <summary>The instance of the last MatchFound.</summary>
            internal long MatchedId { get; set; }

            /// <summary>Empty for the ticket of a party, and for a restored one.</summary>
            internal string Game { get; set; } = "";

            internal int Attempts { get; set; }

            /// <summary>True while the ticket waits for the check of its game's types. No node has it then.</summary>
            internal bool IsHeld { get; set; } = true;

            internal bool IsConfirmed { get; set; }

            internal bool IsCancelled { get; set; }

            internal bool MayHaveMissedEnd { get; set; }

            internal long ProposedMatchId { get; set; }

            internal bool? Answer { get; set; }
        }
    }
}
