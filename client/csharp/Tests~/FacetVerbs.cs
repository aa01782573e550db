using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;
using System.Threading.Tasks;
using Games;
using Muster.Protocol;
using Muster.Typed;

namespace Muster.Driver
{
    /// <summary>The verbs of the form facet.verb.</summary>
    internal sealed partial class Player
    {
        private readonly List<string> _texts = new();
        private readonly List<OutdatedTypes> _outdated = new();
        private int _changedConfigs;
        private readonly List<object> _toasts = new();
        private Game<Tavern.State> _types = null!;
        private int? _stones;
        private ChatReader _named = null!;
        private List<long>? _incoming;
        private GuildAction? _action;
        private int? _invitations;
        private bool _isProposed;
        private long? _followed;
        private long? _matched;
        private object[]? _failure;

        private async Task<object> RoundAsync()
        {
            try
            {
                return await new Services.BarService(_client).RoundAsync();
            }
            catch (RefusalException refusal) when (refusal.Code == RefusalCode.CallDeclined)
            {
                return refusal.Message;
            }
        }

        private async Task<object?> RunOnFacetAsync(string verb, string a, string b)
        {
            (Friends friends, Party party, Guild guild) = (_client.Friends, _client.Party, _client.Guild);
            return verb switch
            {
                "request" => await RequestVerb.RunAsync(_client, a, b),
                "rooms.joinOrCreate" => await TakeAsync(_client.Rooms.JoinOrCreateAsync(Game)),
                "rooms.spectate" => await TakeAsync(_client.Rooms.SpectateAsync(Game, a)),
                "rooms.travel" => await TakeAsync(_client.Rooms.EnterAsync(Game, Number(a))),
                "rooms.follow" => Done(() => _client.Rooms.Follow(Game, room => _followed = room.Id)),
                "rooms.followed" => _followed,
                "rooms.game" => _client.Rooms.GameName,
                "rooms.square" => await DoneAsync(_client.Rooms.EnterAsync(Muster.Game.OfBytes("square"), a)),
                "rooms.failure" => _failure,
                "rooms.watch" => Done(() => _watch = _client.Rooms.Watch(Game.Name)),
                "types.hash" => Shape.HashOf(a),
                "types.misfit" => ShapeWith(a).Mismatch(ShapeWith(b), "")?.Split(' ')[0],
                "types.use" => Done(() => UseTypes(a)),
                "types.find" => await _client.Rooms.FindAsync(_types),
                "types.watch" => await FailureOfAsync(_client.Rooms.Watch(_types)),
                "types.match" => await _client.Tickets.MatchAsync(_types, new TicketOptions(), "none"),
                "types.stones" => await DoneAsync(_client.Rooms.CreateAsync(_types)) ?? _stones,
                "types.leave" => await DoneAsync(_client.Rooms.LeaveAsync()),
                "types.config" => await _client.ConfigAsync(Game, a),
                "types.changed" => _changedConfigs,
                "types.outdated" => _outdated.Where(it => it.Version.Length > 0 && it.IsOfSeat == (a == "true"))
                    .TakeLast(1).Select(it => new object[] { it.Game, it.IsOfSeat, it.Reason.Split(' ')[0] }),
                "types.restartWith" => await RestartWithAsync(a),
                "rooms.has" => _watch.Rooms.Any(it => it.Id == Number(a)),
                "rooms.unwatch" => Done(_watch.Dispose),
                "tickets.listen" =>
                    Done(() => _client.Tickets.StatusChanged += it => _isProposed = it.State == TicketState.Proposed),
                "tickets.isProposed" => _isProposed,
                "tickets.isOpen" => _client.Tickets.Queues.Count > 0,
                "tickets.accept" => Done(() => _client.Tickets.Answer(true)),
                "bar.repeat" => (await new Services.BarService(_client).RepeatAsync(new Services.Order
                {
                    Drink = a,
                    Size = Services.Size.LARGE,
                    Table = new[] { (1L << 53) - 1 },
                    Tips = new Dictionary<Services.Size, double> { [Services.Size.SMALL] = 0.5 },
                    Paid = true,
                }, 2)).Select(it => $"{it.Drink}/{it.Size}/{it.Table[0]}/{it.Tips[Services.Size.SMALL] * 2}/" +
                    (it.Ice == null && it.Paid ? "true/true" : "wrong")),
                "bar.round" => await RoundAsync(),
                "bar.treat" => await DoneAsync(new Services.BarService(_client).TreatAsync(Number(a), b)),
                "bar.listen" => Done(() => _client.Services.WatchNotices(
                    it => _toasts.AddRange(new object[] { ((Services.Toast)Services.Read(it)!).Words, it.Sender }))),
                "bar.toasts" => _toasts,
                "bar.stock" => (await _client.Services.CallAsync("bar.stock", "{\"shelf\":" + a + "}")).Length,
                "bar.kinds" => (await _client.Store.BalancesAsync()).Count,
                "bar.call" => await _client.Services.CallAsync(a, b),
                "store.rating" => await _client.Store.RatingAsync(a, b.Length == 0 ? 0 : Number(b)) is { } rating ?
                    new object[] { rating.Games, rating.Mean > 1_500 } : null,
                "store.readOf" => await _client.Store.ReadAsync(Notes, b, Number(a)),
                "boards.has" => (await _client.Leaderboards.ListAsync()).Any(it => it.Board == a),
                "boards.top" =>
                    (await _client.Leaderboards.ReadAsync("tavern", entriesMax: 1)).Entries.Select(it => it.Rank),
                "boards.friends" => (await _client.Leaderboards.ReadAsync("tavern", LeaderboardView.Friends)).Entries
                    .Select(it => it.Name),
                "boards.guild" => (await _client.Leaderboards.ReadAsync("tavern", LeaderboardView.Guild)).Entries
                    .Select(it => it.Name),

                "friends.listen" =>
                    Done(() => friends.Changed += it => _incoming = Having(it, FriendRelation.Incoming)),
                "friends.incoming" => _incoming,
                "friends.decline" =>
                    Having(await friends.ChangeAsync(FriendAction.Decline, Number(a)), FriendRelation.Incoming),
                "friends.remove" =>
                    Having(await friends.ChangeAsync(FriendAction.Remove, Number(a)), FriendRelation.Friend),
                "friends.block" =>
                    Having(await friends.ChangeAsync(FriendAction.Block, Number(a)), FriendRelation.Blocked),
                "friends.unblock" =>
                    Having(await friends.ChangeAsync(FriendAction.Unblock, Number(a)), FriendRelation.Blocked),
                "profiles.name" => (await _client.Profiles.ReadAsync(Enumerable.Range(0, (int)Number(b) + 1)
                    .Select(i => Number(a) - Number(b) + i).ToArray())).Select(it => it.Name),
                "chat.join" => await JoinNamedAsync(a),
                "chat.leave" => Done(_named.Dispose),
                "chat.send" => await _client.Chat.SendAsync(Channel.Named(a), b),
                "chat.heard" => _texts,
                "chat.markRead" => await DoneAsync(_client.Chat.MarkReadAsync(Channel.Inbox, Number(a))),
                "chat.mark" => (await _client.Chat.HistoryAsync(Channel.Inbox)).Seen,

                "party.listen" => Done(() => party.InvitationsChanged += () => _invitations = party.Invitations.Count),
                "party.invitations" => _invitations,
                "party.inviteAccount" => await DoneAsync(party.InviteAccountAsync(Number(a))),
                "party.inviteName" => await DoneAsync(party.InviteAsync(a)),
                "party.withdraw" => await DoneAsync(party.WithdrawAsync(Number(a))),
                "party.decline" => await DoneAsync(party.AnswerAsync(Number(a), false)),
                "party.open" => await DoneAsync(party.SetOpenAsync(a == "true")),
                "party.code" => party.Current?.Code,
                "party.join" => await DoneAsync(party.JoinAsync(a)),
                "party.ready" => await DoneAsync(party.SetReadyAsync(a == "true")),
                "party.members" =>
                    party.Current?.Members.Select(it => new object[] { party.Member(it.UserId)!.Name, it.IsReady }),
                "party.share" => await DoneAsync(party.ShareAsync(Utf8(a))),
                "party.shared" => Encoding.UTF8.GetString(party.Current!.Shared),
                "party.kick" => await DoneAsync(party.KickAsync(Number(a))),
                "party.leave" => await DoneAsync(party.LeaveAsync()),
                "party.joinOrCreate" => await TakeAsync(party.Rooms.JoinOrCreateAsync(Game)),
                "party.joinId" => await TakeAsync(party.Rooms.JoinAsync(Game, Number(a))),
                "party.joinCode" => await TakeAsync(party.Rooms.JoinAsync(Game, a)),
                "party.joinAny" => await TakeAsync(
                    party.Rooms.JoinAnyAsync(Game, new RoomFilter().WithRange("id", Number(a), Number(a)))),
                "party.enter" => await TakeAsync(party.Rooms.EnterAsync(Game, a)),
                "party.travel" => await TakeAsync(party.Rooms.EnterAsync(Game, Number(a))),
                "party.follow" => await DoneAsync(party.FollowAsync()),
                "party.joinData" => await DoneAsync(party.SetJoinDataAsync(Utf8(a))),
                "party.prepare" =>
                    Done(() => party.PrepareTicket(new TicketOptions { Numbers = { ["skill"] = Number(a) } })),
                "party.cancel" => await DoneAsync(party.CancelTicketAsync()),

                "guild.listen" => Done(() => guild.Changed += it => _action = it.Action),
                "guild.changed" => _action,
                "guild.rename" => await DoneAsync(guild.RenameAsync(a)),
                "guild.describe" => await DoneAsync(guild.DescribeAsync(a, GuildAdmission.Open)),
                "guild.shown" => await guild.RosterAsync(Number(a)) is { } shown ?
                    new object[] { shown.Name, shown.Description, shown.Admission } : null,
                "guild.ranks" => (await guild.RosterAsync(Number(a))).Ranks.Select(it => it.Name),
                "guild.defineRank" =>
                    await DoneAsync(guild.DefineRankAsync((int)Number(a), b, GuildPermission.Withdraw)),
                "guild.removeRank" => await DoneAsync(guild.RemoveRankAsync((int)Number(a))),
                "guild.setRank" => await DoneAsync(guild.SetRankAsync(Number(a), (int)Number(b))),
                "guild.rank" => guild.Membership?.Rank,
                "guild.rights" => Enum.GetValues(typeof(GuildPermission)).Cast<GuildPermission>()
                    .Where(it => Guild.Includes(guild.Membership?.Permissions ?? 0, it)),
                "guild.kick" => await DoneAsync(guild.KickAsync(Number(a), b)),
                "guild.uninvite" => await DoneAsync(guild.WithdrawInvitationAsync(Number(a))),
                "guild.decline" => await DoneAsync(guild.AnswerInvitationAsync(Number(a), false)),
                "guild.apply" => await DoneAsync(guild.ApplyAsync(Number(a))),
                "guild.retract" => await DoneAsync(guild.WithdrawApplicationAsync(Number(a))),
                "guild.admit" => await DoneAsync(guild.AnswerApplicationAsync(Number(a), true)),
                "guild.reject" => await DoneAsync(guild.AnswerApplicationAsync(Number(a), false)),
                "guild.passLead" => await DoneAsync(guild.PassLeadAsync(Number(a))),
                "guild.leave" => await DoneAsync(guild.LeaveAsync()),
                "guild.withdraw" => await DoneAsync(guild.WithdrawAsync("coins", Number(a))),
                "guild.invitations" => (await guild.OffersAsync(GuildAction.Invite, false)).Select(it => it.GuildId),
                "guild.applications" => (await guild.OffersAsync(GuildAction.Apply, false)).Select(it => it.GuildId),
                "guild.invitees" => (await guild.OffersAsync(GuildAction.Invite, true)).Select(it => it.AccountId),
                "guild.applicants" => (await guild.OffersAsync(GuildAction.Apply, true)).Select(it => it.AccountId),
                "guild.audit" => (await guild.AuditAsync()).Changes.Take(1)
                    .Select(it => new object[] { it.Action, it.AccountId, it.Text }),
                "guild.documents" => (await guild.DocumentsAsync()).Select(it => it.Name),
                "guild.delete" => await DoneAsync(guild.DeleteAsync(a, Number(b))),
                _ => throw new InvalidOperationException("no verb " + verb),
            };
        }

        private static List<long> Having(IReadOnlyDictionary<long, FriendRelation> all, FriendRelation relation) =>
            all.Where(it => it.Value == relation).Select(it => it.Key).ToList();

        private static Shape ShapeWith(string field) =>
            Shape.Parse($"record 3 state - record 1 {field.Replace(',', ' ')} inputs - record 0 events - record 0");

        private static Task<object?> FailureOfAsync(RoomWatch watch)
        {
            var failure = new TaskCompletionSource<object?>();
            watch.Failed += failure.SetException;
            return failure.Task;
        }

        private void UseTypes(string field)
        {
            _client.Seated -= TakeSeat;
            string shape = Game.ShapeText.Replace("tiles -", field.Replace(',', ' '));
            _types = new Game<Tavern.State>(Game.Name, Game.TicksPerSecond, shape, (value, earlier) =>
            {
                _stones = value["stones"].AsList<int>(null, (it, _) => it.AsInt()).Count;
                return Game.ReadState(value, earlier);
            }, Game.ReadEvent);
        }

        private async Task<object?> RestartWithAsync(string field)
        {
            Dispose();
            await ConnectAsync();
            UseTypes(field);
            return await _client.Rooms.CurrentAsync(_types);
        }

        private async Task<object?> JoinNamedAsync(string name)
        {
            _named = await _client.Chat.JoinAsync(Channel.Named(name));
            _named.MessageReceived += it => _texts.Add(it.Text);
            return null;
        }
    }
}
