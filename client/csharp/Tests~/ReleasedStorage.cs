using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.Json;
using Muster.Protocol;

namespace Muster.Driver
{
    /// <summary>A storage that the SDK of a release has written, and the checks that its logins continue.</summary>
    internal sealed class ReleasedStorage : Dictionary<string, string>, IStorage
    {
        private string[] Parts => Values.Single().Split(' ');

        private string Subject => Keys.Single().Split(' ')[^1];

        public string? Load(string key) => this.GetValueOrDefault(key);

        public void Save(string key, string value) => this[key] = value;

        /// <summary>Throws if a check fails.</summary>
        internal static void Check(string releases)
        {
            foreach (string release in "25af58f2 93ca4c75 92ab0af9".Split(' '))
            {
                foreach ((string kind, ReleasedStorage storage) in Recorded(releases, release))
                {
                    storage.CheckLogin(release, kind);
                }
                ReleasedStorage named = Recorded(releases, release)["name"];
                Login given = named.Open(Auth.With(Credential.Name(named.Subject, "wrong")));
                Require(!given.HasKey && !given.HasToken, $"a login of {release} does not replace a given password");
            }
            CheckSeveralPlayers(Recorded(releases, "25af58f2"));
            CheckRefusals(Recorded(releases, "25af58f2"));
            CheckLosses(Recorded(releases, "93ca4c75"));
        }

        private static Dictionary<string, ReleasedStorage> Recorded(string releases, string release) =>
            JsonSerializer.Deserialize<Dictionary<string, ReleasedStorage>>(
                File.ReadAllText(Path.Combine(releases, release, "storage-csharp.json")))!;

        private void CheckLogin(string release, string kind)
        {
            (string key, string token) = kind == "loggedOut" ? ("", "") : (Parts[1], Parts[2]);
            Auth auth = kind == "visitor" ? Auth.Visitor(Subject) : kind == "guest" ? Auth.Guest() : Auth.Stored();
            if (release == "25af58f2" && kind is "email" or "name" or "loggedOut")
            {
                // The attempt without a hint must not spoil the next, and only one start needs the hint.
                Open(auth).OnLoss(RefusalCode.LoggedOut);
                Open(Auth.Stored(Subject));
            }
            Require(Convert.ToBase64String(Open(auth).Resume(0).Key) == key, $"{kind} of {release} has its key");

            Login login = Open(auth);
            login.OnLoss(RefusalCode.UserUnknown);
            string shown = !login.HasToken ? "" :
                Convert.ToBase64String(((LoginAccount)login.MessageAsync(new Loop(), 0, 1).Result).Secret);
            Require(shown == token, $"{kind} of {release} has its token");
        }

        private static void CheckSeveralPlayers(Dictionary<string, ReleasedStorage> recorded)
        {
            (ReleasedStorage all, ReleasedStorage email) = (new(), recorded["email"]);
            recorded.Values.SelectMany(it => it).ToList().ForEach(it => all.Save(it.Key, it.Value));
            Require(!all.Open(Auth.Stored()).HasToken, "no player is guessed");

            Login chosen = all.Open(Auth.Stored(email.Subject));
            Require(Convert.ToBase64String(chosen.Resume(0).Key) == email.Parts[1], "a hint chooses the player");
            Require(!all.Open(Auth.Stored(recorded["name"].Subject)).HasToken, "a hint continues no other player");
            Require(all.Open(Auth.Stored()).HasToken, "a refused hint ends no login");
            chosen.OnLogout();
            all.Open(Auth.Stored());
            all.Open(Auth.With(Credential.Name("Eve", "wrong")));

            Require(!all.Values.Any(it => it.Contains(email.Parts[2])), "a logout leaves no token");
            Require(!all.Open(Auth.Stored(recorded["name"].Subject)).HasToken, "no other player follows a logout");
        }

        private static void CheckRefusals(Dictionary<string, ReleasedStorage> recorded)
        {
            (ReleasedStorage jwt, ReleasedStorage email) = (recorded["jwt"], recorded["email"]);
            Auth hinted = Auth.Stored(email.Subject);
            jwt["muster account"] = email["muster account"] = email.Parts[0] + "   AAAAAAAAAAA=  AAAAAAAAAAA=";
            email.Open(Auth.With(Credential.Email(hinted.Hint, "")));
            Require(email.Open(hinted).HasToken, "a hint finds a login after refusals, also by release 0.4");
            Require(!jwt.Open(Auth.Stored()).HasToken, "no player follows what may be a logout of release 0.4");

            recorded["device"].Open(Auth.With(Credential.Device(new byte[1]))).OnLoss(RefusalCode.LoggedOut);
            Require(recorded["device"].Open(Auth.Stored()).HasToken, "a login outlasts a refused credential");

            ReleasedStorage named = recorded["name"];
            string item = named.Keys.Single();
            named.Open(Auth.With(Credential.Name(named.Subject, "right"))).OnAccepted(new() { AccountId = 1 });
            Require(named[item].Length == 0, "an accepted credential removes its earlier token");
        }

        private static void CheckLosses(Dictionary<string, ReleasedStorage> recorded)
        {
            (ReleasedStorage email, ReleasedStorage guest) = (recorded["email"], recorded["guest"]);
            email.Open(Auth.With(Credential.Name("Eve", "wrong"))).OnLoss(RefusalCode.LoggedOut);
            Require(email.Open(Auth.Stored()).HasToken, "the last login outlasts a refused credential");

            string secret = guest.Parts[0];
            guest[guest.Keys.Single()] = guest.Values.Single()[..(secret.Length + 3)];
            guest.Open(Auth.Guest());
            Require(guest.Parts[0] == secret, "a guest keeps its secret if the rest of its item is damaged");
        }

        private Login Open(Auth auth) => new(new ClientOptions(auth) { Storage = this }, new Loop());

        private static void Require(bool holds, string rule)
        {
            if (!holds)
            {
                throw new InvalidOperationException("not true: " + rule);
            }
        }
    }
}
