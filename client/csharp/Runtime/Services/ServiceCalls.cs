using System;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>A notice from a service. The generated <c>Games.Services.Read</c> returns its record.</summary>
    public sealed class Notice
    {
        internal Notice(NoticesReadNoticesEntry entry) =>
            (TimeMs, Sender, Type, Json) = (entry.TimeMs, entry.Sender, entry.Name, entry.Contents);

        /// <summary>The epoch time at which the notice was stored.</summary>
        public long TimeMs { get; }

        /// <summary>The account whose call has sent the notice, or 0.</summary>
        public long Sender { get; }

        public string Type { get; }

        public string Json { get; }
    }

    /// <summary>The services of the game. <c>muster generate</c> writes typed methods for them.</summary>
    public sealed class ServiceCalls
    {
        private readonly Session _session;
        private readonly Configs _configs;

        internal ServiceCalls(Session session, Configs configs) => (_session, _configs) = (session, configs);

        /// <summary>
        /// Calls a method with a JSON object, and returns the JSON of its result. Calls run in their order, each once,
        /// also across lost connections. A method's own refusal has the code CallDeclined, and the code of its author
        /// as the message.
        /// </summary>
        public async Task<string> CallAsync(string method, string arguments = "{}") =>
            (await _session.RequestAsync(new CallService
            {
                Method = method, Arguments = arguments, TakesParts = true, Configs = _configs.Entries
            })).Result;

        /// <summary>
        /// Passes each notice of the account to a listener, the oldest first: those from the time offline, and each new
        /// one. Use one listener at a time. Dispose of the result to stop the watch.
        /// </summary>
        public IDisposable WatchNotices(Action<Notice> listener)
        {
            long handled = 0;
            return new AccountWatch(_session, followsGame: false, async watch =>
            {
                do
                {
                    NoticesRead page = await _session.RequestAsync(new ReadNotices { Handled = handled });
                    handled = 0;
                    for (int i = 0; i < page.Notices.Count && watch.IsOn; i++)
                    {
                        var notice = new Notice(page.Notices[i]);
                        handled = page.Notices[i].Number;
                        _session.Loop.Post(() => listener(notice));
                    }
                }
                while (handled != 0);
            });
        }
    }
}
