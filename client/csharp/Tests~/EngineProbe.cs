using System;
using System.Collections.Generic;
using System.IO;
using System.Threading.Tasks;

namespace Muster.Driver
{
    /// <summary>An engine server that uses each method for its first player, and prints the outcomes.</summary>
    internal static class EngineProbe
    {
        /// <param name="passFile">Gets the pass of that player.</param>
        internal static async Task ServeAsync(string passFile)
        {
            using var server = new EngineServer();
            var seated = new TaskCompletionSource<EnginePlayer>(TaskCreationOptions.RunContinuationsAsynchronously);
            var ended = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
            server.Allocated += () => Console.WriteLine($"seats {Json.Member(server.Instance, "seats")}");
            server.PlayerSeated += it => seated.TrySetResult(it);
            server.PlayerLeft += it => Console.WriteLine("left " + it.Name);
            server.Ended += () => ended.TrySetResult(true);
            await server.ReadyAsync();

            string id = (await seated.Task).Id;
            while (!File.Exists(passFile))
            {
                await Task.Delay(50);
            }
            Console.WriteLine((await RefusalOfAsync(server.CheckPassAsync("guess"))).Code);
            Console.WriteLine("checked " + (await server.CheckPassAsync(File.ReadAllText(passFile))).Name);
            for (int repeat = 0; repeat < 2; repeat++)
            {
                Console.WriteLine("loot " + await server.CallAsync("counts.loot", Weapon("axe"), id, "chest"));
            }
            Task declined = server.CallAsync("counts.loot", Weapon(""), id);
            Console.WriteLine("declined " + (await RefusalOfAsync(declined)).Message);
            await server.ChangeRoomAsync(isLocked: true);
            await server.ReportPlayersAsync(new Dictionary<string, int> { [id] = 1 });
            await server.ReportTeamsAsync(new Dictionary<int, int> { [1] = 2 },
                new Dictionary<string, int> { [id] = 2 });
            await server.ReportLeaverAsync(id, "bye");
            await ended.Task;
            Console.WriteLine("ended");
            await server.ShutDownAsync();
        }

        private static Dictionary<string, object?> Weapon(string name) => new() { ["weapon"] = name };

        private static async Task<RefusalException> RefusalOfAsync(Task task) =>
            (RefusalException)(await Task.WhenAny(task)).Exception!.InnerException!;
    }
}
