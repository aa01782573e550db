using System;
using System.Collections.Generic;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>
    /// Reads the balances whenever they may have changed. One read runs at a time, so no older result follows a newer.
    /// </summary>
    internal sealed class BalanceWatch : IDisposable
    {
        private const int RetrySeconds = 3;

        private readonly Session _session;
        private Action<IReadOnlyDictionary<string, long>>? _listener;
        private bool _isDue;
        private bool _isReading;
        private int _retrySeconds;

        internal BalanceWatch(Session session, Action<IReadOnlyDictionary<string, long>> listener)
        {
            (_session, _listener) = (session, listener);
            session.Received += Receive;
            session.SecondPassed += Retry;
            _ = ReadAsync();
        }

        public void Dispose()
        {
            _listener = null;
            _session.Received -= Receive;
            _session.SecondPassed -= Retry;
        }

        private void Receive(Message message)
        {
            if (message is Welcome or BalancesChanged)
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
                    var balances = await Store.BalancesAsync(_session, new ReadBalances());
                    _session.Loop.Post(() => _listener?.Invoke(balances));
                }
                catch (RefusalException)
                {
                    _retrySeconds = RetrySeconds;
                }
            }
        }
    }
}
