using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using Muster.Protocol;
using static Muster.Driver.ConversationDriver;

namespace Muster.Driver
{
    /// <summary>The verbs of the conversations and their results, for one application with its storage.</summary>
    internal sealed class ConversationVerbs : IStorage
    {
        private static readonly Game<object> Arena = Game.OfBytes("arena");

        private readonly Dictionary<string, string> _items = new();
        private readonly Dictionary<string, Action<string>> _verbs = new();
        private Auth _storedAuth = Auth.Stored();
        private string _pinned = "";
        private Room<object> _room = null!;
        private RoomWatch _watch = null!;

        internal ConversationVerbs()
        {
            _verbs["visitor"] = name => LogIn(_storedAuth = Auth.Visitor(name));
            _verbs["account"] = name => LogIn(Auth.With(Credential.Name(name, "password")));
            _verbs["restart"] = _ =>
            {
                CloseSockets();
                LogIn(_storedAuth);
            };
            _verbs["logout"] = _ => Client.LogOutAsync();
            _verbs["outages"] = _ => Client.OutagesChanged += it => See("outages",
                new[] { it.IsGameNodeSilent, it.IsGamePaused, it.IsStoreAway, it.IsWorldAway }.Count(flag => flag));
            Call("join", id => Client.Rooms.JoinAsync(Arena, NumberOf(id)));
            Call("joinOrCreate", _ => Client.Rooms.JoinOrCreateAsync(Arena));
            Call("enter", area => Client.Rooms.EnterAsync(Arena, area));
            Call("leave", _ => _room.LeaveAsync());
            _verbs["input"] = text => _room.SendBytes(Encoding.UTF8.GetBytes(text));
            Read("find", async _ => (await Client.Rooms.FindAsync(Arena)).Select(it => it.Id));
            _verbs["watch"] = _ =>
            {
                _watch = Client.Rooms.Watch(Arena);
                _watch.Changed += rooms => See("watch ok", rooms.Select(it => it.Id));
                _watch.Failed += refusal => See("watch refused", refusal.Code);
            };
            _verbs["unwatch"] = _ => _watch.Dispose();
            _verbs["ticket"] = queue => _ = Client.Tickets.MatchAsync(Arena, new TicketOptions(), queue);
            _verbs["ticketWith"] = arguments =>
            {
                string[] words = arguments.Split(' ');
                var own = new TicketOptions { Texts = { ["pad"] = new string('x', NumberOf(words[0])) } };
                if (words[1] != "none")
                {
                    own.Latencies[words[1]] = 5;
                }
                _ = Client.Tickets.MatchAsync(Arena, own, "duel");
            };
            _verbs["pin"] = region => _pinned = region;
            _verbs["locate"] = _ => See("locate", Client.Region, Client.Latencies.Select(it => $"{it.Key}:{it.Value}"));
            Read("browse", async region =>
            {
                var filter = new RoomFilter { Region = region };
                Task<IReadOnlyList<RoomListing>> found = Client.Rooms.FindAsync(Arena, filter);
                Client.Rooms.Watch(Arena, filter).Changed += rooms => See("browse ok", rooms.Select(it => it.Region));
                return (await found).Select(it => it.Region);
            });
            _verbs["cancel"] = _ => Client.Tickets.Cancel();
            _verbs["accept"] = _ => Client.Tickets.Answer(true);
            _verbs["party"] = _ => Client.Party.Changed += party =>
                See("party", party.Members.Select(it => Client.Party.Member(it.UserId)?.Name));
            Call("share", text =>
            {
                byte[] shared = Encoding.UTF8.GetBytes(text);
                Task reply = Client.RequestAsync(new ShareWithParty { Shared = shared });
                Array.Clear(shared);
                return reply;
            });
            _verbs["announce"] = shape =>
                _ = Client.Rooms.CurrentAsync(new Game<object>(Arena.Name, 20, shape, (_, _) => "", (_, _) => null));
            Read("config", name => Client.ConfigAsync(Arena, name));
            Read("read", async name => (await Client.Store.ReadAsync("notes", name))?.Text);
            Read("write", length => Client.Store.WriteAsync("notes", "diary", new byte[NumberOf(length)]));
            _verbs["balances"] = _ =>
                Client.Store.WatchBalances(all => See("balances", all.Select(it => $"{it.Key}:{it.Value}").Order()));
            Read("service", method => Client.Services.CallAsync(method));
            _verbs["notices"] = _ => Client.Services.WatchNotices(notice => See("notice", notice.Type));
            _verbs["friends"] = none =>
            {
                Client.Friends.Changed += all =>
                    See("friends", all.Keys.Where(id => all[id] == FriendRelation.Friend));
                Client.Friends.PresenceReceived += it => See("presence", it.AccountId, it.State);
                _ = Client.Friends.ListAsync();
            };
            _verbs["guild"] = _ => Client.Guild.MembershipChanged += it => See("guild", it?.GuildId ?? 0);
            Call("deposit", amount => Client.Guild.DepositAsync("coins", NumberOf(amount)));
            Call("chat", JoinChatAsync);
            Read("say", text => Client.Chat.SendAsync(Channel.Named("hall"), text));
        }

        internal string Names => string.Join(" ", _verbs.Keys);

        private MusterClient Client { get; set; } = null!;

        public string? Load(string key) => _items.GetValueOrDefault(key);

        public void Save(string key, string value) => _items[key] = value;

        internal void Execute(string verb, string argument) => _verbs[verb](argument);

        internal void Poll() => Client?.Poll();

        private void LogIn(Auth auth)
        {
            Client = new(new ClientOptions(auth, "ws://127.0.0.1:7001/")
            {
                Storage = this,
                Datagrams = false,
                Region = _pinned,
                OpenTransport = url => new ConversationDriver.ScriptedTransport(url),
            });
            Client.StateChanged += (state, cause) => See("connection", state switch
            {
                ConnectionState.Online => "online",
                ConnectionState.Closed => "ended " + TextOf(cause!.Code),
                _ => cause!.Code == RefusalCode.ConnectionsFull ? "full" : "lost",
            });
            Client.Seated += seat => _ = TakeAsync(seat);
            Client.TransferFailed += closed => See("seat closed", closed.Reason);
            Client.TravelFailed += (refusal, userId) => See("seat failed", refusal.Code, userId);
            Client.ConfigChanged += name => See("config changed", name);
            Client.Outdated += it => See("outdated", it.Version);
            Client.Tickets.Ended += refusal => See("ticket ended", refusal.Code);
            Client.Tickets.StatusChanged += status =>
            {
                if (status.State != TicketState.Refused)
                {
                    See("ticket", status.State);
                }
            };
        }

        private async Task TakeAsync(NewSeat seat)
        {
            _room = await seat.AsAsync(Arena);
            See("seat taken", _room.Id);
            _room.EventBytesReceived += (bytes, _) => See("seat output", bytes);
            _room.StateBytesReceived += (key, bytes, _) => See("seat state", key, bytes);
            See("seat closed", (await _room.Closed).Reason);
        }

        private async Task JoinChatAsync(string name)
        {
            ChatReader reader = await Client.Chat.JoinAsync(name == "inbox" ? Channel.Inbox : Channel.Named(name));
            reader.MessageReceived += message => See("chat message", message.Text);
            reader.Removed += number => See("chat removed", number);
            reader.Missed += count => See("chat missed", count);
            reader.Ended += refusal => See("chat ended", refusal.Code);
        }

        private void Call(string verb, Func<string, Task> call) => Read(verb, async argument =>
        {
            await call(argument);
            return "";
        });

        private void Read<T>(string verb, Func<string, Task<T>> call) => _verbs[verb] = async argument =>
        {
            try
            {
                See(verb, "ok", await call(argument));
            }
            catch (RefusalException refusal)
            {
                See(verb, refusal.IsOutcomeUnknown ? "unknown" : "refused " + TextOf(refusal.Code));
            }
        };

        private static void See(params object?[] words) => Console.WriteLine("sees " + TextOf(words));

        private static string TextOf(object? value) => value switch
        {
            byte[] bytes => Encoding.UTF8.GetString(bytes),
            Enum => Regex.Replace($"{value}", "(?<=.)(?=[A-Z])", "_").ToUpperInvariant(),
            System.Collections.IEnumerable all and not string => string.Join(" ", all.Cast<object>().Select(TextOf)),
            _ => $"{value}",
        };
    }
}
