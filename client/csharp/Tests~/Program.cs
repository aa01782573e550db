using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading.Tasks;

namespace Muster.Driver
{
    /// <summary>
    /// Replies to each line of its input with the result of that step of client/scenarios.txt. Its arguments are the
    /// address of a session node, and for TLS a file with the node's certificate.
    /// With --storage and the folder of the releases it checks their stored logins. With --conversations it is
    /// the driver for client/conversations. With --unity before the address, a stand-in for Unity polls the clients.
    /// With --engine and a file it is an <see cref="EngineProbe"/>.
    /// </summary>
    internal static class Program
    {
        internal static readonly Dictionary<string, Player> Players = new();

        private static void Main(string[] arguments)
        {
            Console.InputEncoding = Console.OutputEncoding = new UTF8Encoding(false);
#if NET
            if (arguments[0] == "--conversations")
            {
                ConversationDriver.Main();
                return;
            }
            if (arguments[0] == "--storage")
            {
                ReleasedStorage.Check(arguments[1]);
                return;
            }
#endif
            if (arguments[0] == "--engine")
            {
                EngineProbe.ServeAsync(arguments[1]).Wait();
                return;
            }
            if (arguments[0] == "--unity")
            {
                UnityDriver.Run(arguments[1]);
                return;
            }
            while (Finish(Task.Run(Console.ReadLine)) is string line)
            {
                Console.WriteLine(Finish(ExecuteAsync(arguments, line.Split(' '))));
            }
        }

        /// <summary>Polls all clients on this thread until a task has ended, as the loop of a game would.</summary>
        private static T Finish<T>(Task<T> task)
        {
            while (!task.IsCompleted)
            {
                Players.Values.ToList().ForEach(player => player.Poll());
                ((IAsyncResult)task).AsyncWaitHandle.WaitOne(10);
            }
            return task.Result;
        }

        internal static async Task<string> ExecuteAsync(string[] arguments, string[] words)
        {
            int thread = Environment.CurrentManagedThreadId;
            try
            {
#if NET
                if (words[0] == "uncalled")
                {
                    return TextOf(Uncalled.Methods());
                }
                if (words[0] == "mirror")
                {
                    return MirrorSteps.Execute(words[1..]);
                }
#endif
                if (words[0] == "seal")
                {
                    return Seal(words[1], int.Parse(words[2], CultureInfo.InvariantCulture));
                }
                if (words[0] == "end")
                {
                    await Task.WhenAll(Players.Values.Select(player => player.RunAsync("logout", "", "")));
                    Players.Clear();
                    return "";
                }
                Players.TryAdd(words[0], new Player(arguments[0], arguments.ElementAtOrDefault(1)));
                object? result = await Players[words[0]]
                    .RunAsync(words[1], words.ElementAtOrDefault(2) ?? "", words.ElementAtOrDefault(3) ?? "");
                return thread == Environment.CurrentManagedThreadId ? TextOf(result) :
                    "!a task has ended on another thread";
            }
            catch (RefusalException refusal) when (refusal.Message == refusal.Code.ToString())
            {
                return $"!{refusal.Code} has no sentence";
            }
            catch (Exception failure)
            {
                return "!" + (failure is RefusalException refusal ? TextOf(refusal.Code) :
                    failure is ArgumentException ? "RANGE" : failure.ToString().Replace('\n', ' '));
            }
        }

        /// <summary>Returns a packet vector of RFC 3610 without its header. Key and packet count upwards.</summary>
        private static string Seal(string nonce, int length)
        {
            using var cipher = new CcmCipher(Enumerable.Range(0xC0, 16).Select(it => (byte)it).ToArray(), 8);
            byte[] packet = Enumerable.Range(0, length + 8).Select(it => (byte)it).ToArray();
            cipher.Seal(nonce.Split('-').Select(it => Convert.ToByte(it, 16)).ToArray(), packet, 8);
            return BitConverter.ToString(packet, 8).Replace("-", "");
        }

        /// <summary>Spells values as the other drivers do.</summary>
        internal static string TextOf(object? value) => value switch
        {
            null => "",
            string text => text,
            bool flag => flag ? "true" : "false",
            double number => number.ToString("G16", CultureInfo.InvariantCulture),
            Enum => Regex.Replace(value.ToString()!, "(?<=.)(?=[A-Z])", "_").ToUpperInvariant(),
            System.Collections.IEnumerable all => string.Join(" ", all.Cast<object>().Select(TextOf)),
            _ => value.ToString()!,
        };
    }
}
