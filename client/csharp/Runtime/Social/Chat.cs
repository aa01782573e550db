using System;
using System.Collections.Generic;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The address of a chat channel.</summary>
    public sealed class Channel
    {
        private Channel(ChatKind kind, long key = 0, string name = "") => (Kind, Key, Name) = (kind, key, name);

        /// <summary>The private messages to the player.</summary>
        public static Channel Inbox { get; } = new(ChatKind.Inbox);

        public static Channel Sent { get; } = new(ChatKind.Sent);

        public static Channel Notifications { get; } = new(ChatKind.Notifications);

        public static Channel Announcements { get; } = new(ChatKind.Announcements);

        internal ChatKind Kind { get; }

        internal long Key { get; }

        internal string Name { get; }

        public static Channel Named(string name) => new(ChatKind.Named, 0, name);

        public static Channel OfGuild(long guildId) => new(ChatKind.Guild, guildId);

        public static Channel OfParty(long partyId) => new(ChatKind.Party, partyId);

        public static Channel OfRoom(long roomId) => new(ChatKind.Instance, roomId);

        /// <summary>The inbox of another account, to which the player can send.</summary>
        public static Channel To(long accountId) => new(ChatKind.Inbox, accountId);

        internal ReadChat Page(long number, bool isAscending, int messagesMax) =>
            new() { Kind = Kind, Key = Key, Name = Name, Number = number, IsAscending = isAscending,
                MessagesMax = messagesMax };
    }

    /// <summary>Channels and private messages. docs/clients/social.md has the rules.</summary>
    public sealed class Chat
    {
        internal const int PageMessages = 50;

        private readonly List<ChatReader> _readers = new();
        private readonly Session _session;
        private long _lastMessageId = Login.RandomId();

        /// <summary>Sends take turns to keep their order, and so do changes of what the player follows.</summary>
        private Task _sent = Task.CompletedTask;
        private Task _followed = Task.CompletedTask;

        internal Chat(Session session) => _session = session;

        /// <summary>Begins to read a channel. Add handlers at once.</summary>
        public Task<ChatReader> JoinAsync(Channel channel) => InTurn(ref _followed, () =>
        {
            var reader = new ChatReader(_session, channel, OnLeft);
            _readers.Add(reader);
            return reader.StartAsync();
        });

        /// <summary>Stores a message once, and returns its number.</summary>
        public Task<long> SendAsync(Channel to, string text)
        {
            var message = new SendChat { Kind = to.Kind, Key = to.Key, Name = to.Name, Text = text };
            message.MessageId = ++_lastMessageId;
            return InTurn(ref _sent, async () => (await _session.RequestAsync(message)).Number);
        }

        /// <summary>
        /// Reads earlier messages, newest first. Pass Reached of a page that HasMore for the next one.
        /// </summary>
        public async Task<ChatRead> HistoryAsync(Channel channel, long before = long.MaxValue, int messagesMax = PageMessages)
        {
            ChatRead page = await _session.RequestAsync(channel.Page(before, false, messagesMax));
            page.Entries.RemoveAll(entry => entry.Kind == ChatEntryKind.Removal);
            return page;
        }

        /// <summary>Marks the inbox or the notifications as read up to a number.</summary>
        public Task MarkReadAsync(Channel channel, long number) =>
            _session.RequestAsync(new MarkChatRead { Kind = channel.Kind, Number = number });

        /// <summary>Reports a message to the moderators, and returns the id of the report.</summary>
        public async Task<long> ReportAsync(long channelId, long number, string reason) =>
            (await _session.RequestAsync(
                new ReportMessage { ChannelId = channelId, Number = number, Reason = reason })).ReportId;

        /// <summary>The next turn waits for a task of its own, which the application's code cannot delay.</summary>
        private Task<T> InTurn<T>(ref Task last, Func<Task<T>> work)
        {
            var done = new Deferred<bool>(_session.Loop);
            Task previous = last;
            last = done.Task;
            return RunAsync();

            async Task<T> RunAsync()
            {
                try
                {
                    await previous;
                    return await work();
                }
                finally
                {
                    done.Resolve(true);
                }
            }
        }

        /// <summary>Names that differ in case have one id, so another reader may still need the channel.</summary>
        private void OnLeft(ChatReader reader)
        {
            _readers.Remove(reader);
            _ = InTurn(ref _followed, async () =>
                reader.ChannelId == 0 || _readers.Exists(it => it.ChannelId == reader.ChannelId) ? null :
                await _session.RequestAsync(new UnfollowChat { ChannelId = reader.ChannelId }));
        }
    }
}
