using System;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>
    /// Reads whenever the account may have changed. One read runs at a time, so no older result follows a newer.
    /// </summary>
    internal sealed class AccountWatch : IDisposable
    {
        private const int RetrySeconds = 3;

        private readonly Session _session;
        private readonly bool _followsGame;
        private readonly Func<AccountWatch, Task> _read;
        private bool _isDue;
        private bool _isReading;
        private int _retrySeconds;

        internal AccountWatch(Session session, bool followsGame, Func<AccountWatch, Task> read)
        {
            (_session, _followsGame, _read) = (session, followsGame, read);
            session.Received += Receive;
            session.SecondPassed += Retry;
            _ = ReadAsync();
        }

        internal bool IsOn { get; private set; } = true;

        public void Dispose()
        {
            IsOn = false;
            _session.Received -= Receive;
            _session.SecondPassed -= Retry;
        }

        private void Receive(Message message)
        {
            if (message is Welcome || message is BalancesChanged changed && (_followsGame || !changed.IsOfGame))
            {
                _ = ReadAsync();
            }
        }

        private void Retry()
        {
            if (--_retrySeconds == 0)
            {
                _ = ReadAsync();
            }
        }

        private async Task ReadAsync()
        {
            for (_isDue = true; _isDue && !_isReading && _session.Login.AccountId != 0; _isReading = false)
            {
                (_isDue, _isReading, _retrySeconds) = (false, true, 0);
                try
                {
                    await _read(this);
                }
                catch (RefusalException)
                {
                    _retrySeconds = RetrySeconds;
                }
            }
        }
    }
}
