using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Threading.Tasks;
using Games;
using Muster.Protocol;

namespace Muster.Driver
{
    /// <summary>One player of a scenario, with its storage.</summary>
    internal sealed partial class Player : IStorage, IDisposable
    {
        private const string Notes = "hall.notes";

        private static readonly Game<Tavern.State> Game = Tavern.Game;

        private readonly Dictionary<string, string> _items = new();
        private readonly List<string> _events = new();
        private readonly List<string> _changes = new();
        private readonly List<ChatReadEntriesEntry> _heard = new();
        private readonly List<IReadOnlyDictionary<string, long>> _purses = new();
        private readonly string _url;
        private readonly string? _certificate;
        private ClientOptions _options = null!;
        private MusterClient _client = null!;
        private Room<Tavern.State> _room = null!;
        private Room<Swarm.State> _swarm = null!;
        private RoomWatch _watch = null!;
        private ChatReader _reader = null!;
        private SeatReason? _closed;
        private Enum? _ticket;
        private bool _wasDisconnected;
        private bool _hasDatagrams = true;
        private bool _isAsleep;
        private RefusalCode? _ended;

        internal Player(string url, string? certificate) => (_url, _certificate) = (url, certificate);

        public string? Load(string key) => _items.GetValueOrDefault(key);

        public void Save(string key, string value) =>
            _items[key] = _isStorageFull ? throw new InvalidOperationException("storage") : value;

        public void Dispose() => _client.Dispose();

        internal void Poll() => (_isAsleep ? null : _client)?.Poll();

        internal async Task<object?> RunAsync(string verb, string a, string b) => verb switch
        {
            "guest" => await LogInAsync(Auth.Guest(a)),
            "visitor" => await LogInAsync(Auth.Visitor(a)),
            "email" => await LogInAsync(Auth.With(Credential.Email(a, b))),
            "forgot" => await ForgetPasswordAsync(a),
            "reset" => await LogInAsync(Auth.PasswordReset(a, b, "a-password-after-the-reset")),
            "password" => await LogInAsync(Auth.With(Credential.Name(a, b))),
            "device" => await LogInAsync(Auth.With(Credential.Device(Guid.NewGuid().ToByteArray()), a)),
            "refusal" => await RefusalAsync(a, b),
            "awaitEnd" => throw await _client.Closed,
            "closeDuringCall" => await CloseDuringAsync(_client.Account.DescribeAsync()),
            "stored" => await LogInAsync(Auth.Stored()),
            "sleep" => Done(_client.Interrupt) ?? (_isAsleep = true),
            "wake" => _isAsleep = false,
            "pause" => Done(() => Pause(1000 * (int)Number(a))),
            "ended" => _ended,
            "restart" => await RestartAsync(),
            "logout" => await DoneAsync(_client?.LogOutAsync() ?? Task.CompletedTask),
            "interrupt" => Done(_client.Interrupt),
            "user" => _client.UserId,
            "account" => _client.Account.Id,
            "name" => _client.Name,
            "nodes" => _client.SessionNodes.Count,
            "wasDisconnected" => _wasDisconnected,
            "withoutDatagrams" => _hasDatagrams = false,
            "hasDatagrams" => _client.Transport == TransportKind.Udp,
            "loss" => _client.Loss < 0.5,
            "clock" => _client.RoundTripMs > 0 &&
                Math.Abs(_client.ServerMs - DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()) < 60_000,

            "create" => await TakeAsync(_client.Rooms.CreateAsync(Game, new RoomOptions { HasCode = true })),
            "createWithStones" => await CreateAsync(Game.ShapeText.Replace(" tiles ", " stones ")),
            "createWithoutFields" => await CreateAsync("record 3 state - record 0 inputs - record 0 events - record 0"),
            "joinOrCreate" => await TakeAsync(_client.Rooms.JoinOrCreateAsync(
                Game, new RoomOptions { SeatsMax = 3, Words = { ["sdk"] = a } })),
            "join" => await TakeAsync(_client.Rooms.JoinAsync(Game, a.ToUpperInvariant())),
            "spectate" => await TakeAsync(_client.Rooms.SpectateAsync(Game, Number(a))),
            "enter" => await TakeAsync(_client.Rooms.EnterAsync(Game, a)),
            "leave" => await DoneAsync(_room.LeaveAsync()),
            "room" => _room?.Id ?? 0,
            "code" => _room.Code,
            "closed" => _closed,
            "watch" => Done(() => _watch = _client.Rooms.Watch(Game.Name)),
            "watched" => SeatsOf(_watch.Rooms, a),
            "find" => SeatsOf(await _client.Rooms.FindAsync(Game.Name), a),

            "walk" => Enumerable.Range(0, (int)Number(a)).All(_ => _room.Send(new Tavern.Inputs.Walk { Dx = 1 })),
            "walkFar" => _room.Send(new Tavern.Inputs.Walk { Dx = 2 }),
            "pave" => _room.Send(new Tavern.Inputs.Pave { Factor = (int)Number(a) }),
            "work" => _room.Send(new Tavern.Inputs.Work()),
            "win" => _room.Send(new Tavern.Inputs.Win()),
            "echo" => _room.Send(Echo()),
            "garbage" => _room.SendBytes(new byte[] { 99, 0, 0 }),
            "view" => _room == null ? null : ViewOf(_room.State),
            "tiles" => HashOf(_room.State),
            "events" => string.Join("; ", _events),
            "smooth" => _room.Smooth(state => state.Guests.GetValueOrDefault((int)Number(a))?.X),
            "predict" => await PredictAsync(a),
            "guestChanges" => _changes,
            "watchGuests" => Done(() => _room.Watch(state => state.Guests,
                (id, guest) => _changes.Add(guest.X == 0 ? $"+{id}" : $"+{id} {id}"),
                (id, _) => _changes.Add($"{id}"), (id, _) => _changes.Add($"-{id}"))),

            "coins" => (await _client.Store.BalancesAsync()).GetValueOrDefault("coins"),
            "watchPurse" => _client.Store.WatchBalances(_purses.Add),
            "purse" => _purses.LastOrDefault()?.GetValueOrDefault(a),
            "score" => (await _client.Leaderboards.ReadAsync("tavern", LeaderboardView.Around)).Entries
                .Find(it => it.AccountId == _client.Account.Id)?.Value,
            "rankIn" =>
                (await _client.Leaderboards.ReadAsync(a, LeaderboardView.Around, 1, (int)Number(b))).Entries[0].Rank,
            "neighboursIn" =>
                (await _client.Leaderboards.ReadAsync(a, LeaderboardView.Around, 3, (int)Number(b))).Entries.Count,
            "write" => await _client.Store.WriteAsync(Notes, a, Utf8(new string('ä', (int)Number(b))), Store.Absent),
            "read" => (await _client.Store.ReadAsync(Notes, a))?.Text.Count(it => it == 'ä'),
            "documents" => (await _client.Store.ListAsync(Notes)).Select(it => it.Name),
            "delete" => await DoneAsync(_client.Store.DeleteAsync(Notes, a)),
            "link" => (await _client.Account.LinkAsync(Credential.Email(a, b))).Credentials.Count,
            "deleteAccount" => await DoneAsync(_client.Account.DeleteAsync()),
            "linkName" => (await _client.Account.LinkAsync(Credential.Name(a, b))).Name,
            "confirm" => await DoneAsync(_client.Account.ConfirmAsync(Credential.Email(a, b))),
            "sendVerification" => await DoneAsync(_client.Account.SendVerificationAsync()),
            "verifyEmail" => await DoneAsync(_client.Account.VerifyEmailAsync(a)),
            "verified" => (await _client.Account.DescribeAsync()).IsEmailVerified,
            "rename" => await DoneAsync(_client.Account.RenameAsync(a)) ?? _client.Name,
            "credentials" => (await _client.Account.DescribeAsync()).Credentials.Select(it => it.Kind),
            "unlinkFirst" => (await _client.Account.UnlinkAsync(
                (await _client.Account.DescribeAsync()).Credentials[0].CredentialId)).Credentials.Count,
            "changePassword" => await DoneAsync(_client.Account.ChangePasswordAsync(a, b)),
            "logOutEverywhere" => await DoneAsync(_client.Account.LogOutEverywhereAsync()),
            "profileName" => (await _client.Profiles.ReadAsync(Number(a))).Select(it => it.Name),
            "inviter" => _client.Party.Invitations.Select(it => it.LeaderName),
            "partyNames" => _client.Party.Current?.Members.Select(it => _client.Party.Member(it.UserId)?.Name),
            "profile" => (await _client.Profiles.FindAsync(a))?.AccountId,

            "partyCreate" => await DoneAsync(_client.Party.CreateAsync()),
            "partyInvite" => await DoneAsync(_client.Party.InviteUserAsync(Number(a))),
            "invitation" => _client.Party.Invitations.Select(it => it.PartyId),
            "partyAccept" => await DoneAsync(_client.Party.AnswerAsync(Number(a), true)),
            "partyPromote" => await DoneAsync(_client.Party.PromoteAsync(Number(a))),
            "party" => $"{_client.Party.Current?.Members.Count} {_client.Party.Current?.LeaderId}",
            "partyRoom" => await TakeAsync(_client.Party.Rooms.CreateAsync(Game)),
            "partyQueue" => await DoneAsync(_client.Party.SubmitTicketAsync(a)),
            "queue" => Done(() => Queue(a)),
            "cancel" => Done(_client.Tickets.Cancel),
            "ticket" => _ticket,
            "matched" => _matched,

            "friends" => FriendsIn(await _client.Friends.ListAsync()),
            "befriend" => FriendsIn(await _client.Friends.ChangeAsync(FriendAction.Request, Number(a))),
            "accept" => FriendsIn(await _client.Friends.ChangeAsync(FriendAction.Accept, Number(a))),
            "away" => await DoneAsync(_client.Friends.SetStatusAsync(PresenceState.Away)),
            "presence" => _client.Friends.Presences.GetValueOrDefault(Number(a))?.State,

            "guild" => _client.Guild.Membership?.GuildId,
            "guildCreate" => await _client.Guild.CreateAsync(a),
            "guildSearch" => (await _client.Guild.SearchAsync(a)).Guilds.Select(it => it.GuildId),
            "guildInvite" => await DoneAsync(_client.Guild.InviteAsync(Number(a))),
            "guildAccept" => await DoneAsync(_client.Guild.AnswerInvitationAsync(Number(a), true)),
            "members" => (await _client.Guild.RosterAsync()).Members.Count,
            "deposit" => await DoneAsync(_client.Guild.DepositAsync("coins", Number(a))),
            "treasury" => (await _client.Guild.BalancesAsync()).GetValueOrDefault("coins"),
            "guildWrite" => await _client.Guild.WriteAsync("board", Utf8(a)),
            "guildRead" => (await _client.Guild.ReadAsync("board"))?.Text,
            "disband" => await DoneAsync(_client.Guild.DisbandAsync()),

            "listen" => await ListenAsync(a),
            "say" => await _client.Chat.SendAsync(ChannelOf(a), b),
            "whisper" => await _client.Chat.SendAsync(Channel.To(Number(a)), b),
            "heard" => _heard.Select(it => it.Text),
            "history" => (await _client.Chat.HistoryAsync(ChannelOf(a))).Entries.Select(it => it.Text),
            "report" => await _client.Chat.ReportAsync(_reader.ChannelId, _heard[0].Number, "a test"),

            "swarm" => await SwarmAsync(),
            "hatch" => _swarm.Send(new Swarm.Inputs.Hatch { Egg = new Swarm.Egg { Caste = Swarm.Caste.Drone } }),
            "bees" => _swarm.State.Bees.Count,
            _ => await RunFaultAsync(verb, a, b),
        };

        private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

        private static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text);

        private static Channel ChannelOf(string id) => id == "inbox" ? Channel.Inbox : Channel.OfGuild(Number(id));

        private static int HashOf(Tavern.State state) => state.Tiles.Aggregate(0, (hash, tile) => 31 * hash + tile);

        private static string ViewOf(Tavern.State state) =>
            string.Join(" ", state.Guests.OrderBy(it => it.Key).Select(it =>
            $"{it.Key}@{it.Value.X}[{string.Join(",", it.Value.Hand?.Select(TextOf) ?? Array.Empty<string>())}]"));

        private static string TextOf(Tavern.Card card) => Program.TextOf(card.Suit) + card.Rank;

        private static IEnumerable<string> SeatsOf(IEnumerable<RoomListing> rooms, string id) =>
            rooms.Where(it => it.Id == Number(id)).Select(it => $"{it.SeatsTaken}/{it.SeatsMax}");

        private static IEnumerable<long> FriendsIn(IReadOnlyDictionary<long, FriendRelation> relations) =>
            relations.Where(it => it.Value == FriendRelation.Friend).Select(it => it.Key);

        private static Tavern.Inputs.Echo Echo() => new()
        {
            Text = "é<😀>",
            Ratio = -0.5f,
            Big = -(1L << 62) - 1,
            Exact = Math.PI,
            Flag = true,
            Cards = new Tavern.Card[]
            {
                new() { Rank = -3 },
                new() { Suit = Tavern.Suit.Swords },
            },
        };

        private static object? Done(Action action)
        {
            action();
            return null;
        }

        private static async Task<object?> DoneAsync(Task task)
        {
            await task;
            return null;
        }

        /// <summary>Runs a verb that is refused.</summary>
        private async Task<object?> RefusalAsync(string verb, string account)
        {
            try
            {
                return await RunAsync(verb, account, "hi");
            }
            catch (RefusalException refusal)
            {
                long leftMs = refusal.UntilMs - DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
                long hours = refusal.UntilMs == 0 ? 0 : (long)Math.Round(leftMs / 3_600_000.0);
                return new object[] { refusal.Code, hours, refusal.IsOutcomeUnknown };
            }
        }

        private async Task<object?> ForgetPasswordAsync(string address)
        {
            try
            {
                return await LogInAsync(Auth.ForgottenPassword(address));
            }
            catch (RefusalException refusal) when (refusal.Code == RefusalCode.MailSent)
            {
                return null;
            }
        }

        private Task<object?> CloseDuringAsync(Task call)
        {
            _client.Dispose();
            return DoneAsync(call);
        }

        private Task<object?> LogInAsync(Auth auth)
        {
            _client?.Dispose();
            _options = new ClientOptions(auth, _url) { Storage = this, Datagrams = _hasDatagrams }.WithGame(Game);
            if (_certificate != null)
            {
                using var trusted = new X509Certificate2(_certificate);
                string hash = trusted.GetCertHashString();
                _options.ValidateCertificate = (_, certificate, _, _) => certificate?.GetCertHashString() == hash;
            }
            return ConnectAsync();
        }

        private async Task<object?> ConnectAsync()
        {
            _client = Connect(_options);
            _client.StateChanged += (_, cause) => _cause = cause ?? _cause;
            _client.StateChanged += (state, cause) => _ended = state == ConnectionState.Closed ? cause?.Code : null;
            _client.StateChanged += (state, _) => _wasDisconnected |= state == ConnectionState.Reconnecting;
            _client.Outdated += _outdated.Add;
            _client.ConfigChanged += _ => _changedConfigs++;
            _client.TravelFailed += (refusal, userId) => _failure = new object[] { refusal.Code, userId };
            _client.Tickets.StatusChanged += status => _ticket = status.State;
            _client.Tickets.Ended += refusal => _ticket = refusal.Code;
            await _client.LoggedIn;
            _client.Seated += TakeSeat;
            return null;
        }

        private async Task<object?> RestartAsync()
        {
            Dispose();
            await ConnectAsync();
            return await TakeAsync(_client.Rooms.CurrentAsync(Game)!);
        }

        private Task<object?> CreateAsync(string shape)
        {
            _client.Seated -= TakeSeat;
            return TakeAsync(_client.Rooms.CreateAsync(
                new Game<Tavern.State>(Game.Name, Game.TicksPerSecond, shape, Game.ReadState, Game.ReadEvent)));
        }

        private async Task<object?> SwarmAsync()
        {
            _client.Seated -= TakeSeat;
            _swarm = await _client.Rooms.CreateAsync(Swarm.Game);
            _swarm.On<Swarm.Events.Hatched>(
                it => _events.Add("hatched " + Program.TextOf(_swarm.State.Bees[it.Id].Egg.Caste)));
            return null;
        }

        private async Task<int?[]> PredictAsync(string steps)
        {
            int? OwnX(Tavern.State state) => state.Guests.GetValueOrDefault(_room.Seat)?.X;
            await RunAsync("walk", steps, "");
            return new[] { OwnX(_room.State), _room.Predict(OwnX, (x, it) => x + (it as Tavern.Inputs.Walk)?.Dx) };
        }

        private void TakeSeat(NewSeat seat) => _ = TakeAsync(seat.AsAsync(Game));

        private async Task<object?> TakeAsync(Task<Room<Tavern.State>> entered)
        {
            Room<Tavern.State> room = await entered;
            if (room != _room)
            {
                _room = room;
                room.On<InputRefused>(it => _events.Add(it.Reason));
                room.On<Tavern.Events.Echo>(it => _events.Add(Program.TextOf(new object[]
                {
                    it.Text, it.Ratio, it.Big, it.Exact, it.Flag,
                    string.Join(",", it.Cards.Select(card => Program.TextOf(card.Suit) + card.Rank)),
                })));
                _ = NoteClosingAsync(room);
            }
            return null;
        }

        private async Task NoteClosingAsync(Room<Tavern.State> room) => _closed = (await room.Closed).Reason;

        /// <summary>So many UUIDs fit a ticket only if they are packed.</summary>
        private void Queue(string queue)
        {
            var options = new TicketOptions();
            options.Blocked.AddRange(Enumerable.Range(10, 30).Select(i => $"00000000-0000-0000-0000-0000000000{i}"));
            _ = NoteMatchAsync(_client.Tickets.MatchAsync(Game, options, queue));
        }

        private async Task NoteMatchAsync(Task<Room<Tavern.State>> match)
        {
            try
            {
                _matched = (await match).Id;
            }
            catch (RefusalException refusal)
            {
                _ticket = refusal.Code;
            }
        }

        private async Task<object?> ListenAsync(string id)
        {
            _reader = await _client.Chat.JoinAsync(ChannelOf(id));
            _reader.MessageReceived += _heard.Add;
            return null;
        }
    }
}
