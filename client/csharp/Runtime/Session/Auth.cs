using System;
using System.Text;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>A proof of an account. docs/clients/accounts.md has the rules.</summary>
    public sealed class Credential
    {
        private readonly CredentialKind _kind;
        private readonly string _subject;
        private readonly byte[] _secret;
        private readonly Func<Task<string>>? _token;

        private Credential(CredentialKind kind, string subject, byte[] secret, Func<Task<string>>? token = null) =>
            (_kind, _subject, _secret, _token) = (kind, subject, secret, token);

        internal string Who => $"{_kind} {_subject}";

        public static Credential Email(string address, string password) =>
            new(CredentialKind.Email, address, Encoding.UTF8.GetBytes(password));

        public static Credential Name(string name, string password) =>
            new(CredentialKind.Name, name, Encoding.UTF8.GetBytes(password));

        /// <summary>A JWT of an issuer that the cluster trusts. The function is called for each login.</summary>
        public static Credential Token(Func<Task<string>> token) =>
            new(CredentialKind.Jwt, "", Array.Empty<byte>(), token);

        public static Credential Steam(string ticket) => new(CredentialKind.Steam, "", Encoding.UTF8.GetBytes(ticket));

        /// <summary>The function is called for each use, since a ticket may be valid only once.</summary>
        public static Credential SteamTickets(Func<Task<string>> ticket) =>
            new(CredentialKind.Steam, "", Array.Empty<byte>(), ticket);

        public static Credential Device(byte[] secret) => new(CredentialKind.Device, "", secret);

        internal async Task<LoginAccount> ProveAsync(Loop loop) => new()
        {
            Kind = _kind,
            Name = _kind == CredentialKind.Name ? _subject : "",
            Subject = _kind == CredentialKind.Name ? "" : _subject,
            Secret = _token == null ? _secret : Encoding.UTF8.GetBytes(await loop.Adopt(_token())),
        };
    }

    /// <summary>The player that connects.</summary>
    public sealed class Auth
    {
        private const string AccountItem = "account";

        private Auth(string who, string? name, bool isVisitor, Credential? credential) =>
            (Who, Name, IsVisitor, Credential) = (who, name, isVisitor, credential);

        /// <summary>Tells the stored logins of different players apart.</summary>
        internal string Who { get; }

        /// <summary>The name of a visitor or of a new account; null if no account may be created.</summary>
        internal string? Name { get; }

        internal bool IsVisitor { get; }

        internal bool IsStored => Who == AccountItem && Credential == null;

        internal Credential? Credential { get; }

        internal ResetStep Reset { get; private set; }

        internal string Code { get; private set; } = "";

        internal string Hint { get; private set; } = "";

        /// <summary>A player without an account.</summary>
        public static Auth Visitor(string name) => new("visitor " + name, name, true, null);

        /// <summary>An account whose secret is in the storage. With an empty name the cluster chooses one.</summary>
        public static Auth Guest(string name = "") => new("guest", name, false, null);

        /// <summary>The account of a credential. With <paramref name="create"/>, a new one gets that name.</summary>
        public static Auth With(Credential credential, string? create = null) =>
            new(AccountItem, create, false, credential);

        /// <summary>
        /// Mails a code, if an account has the address. The client always closes: with MailSent if all is well.
        /// </summary>
        public static Auth ForgottenPassword(string address) =>
            new("forgotten", null, false, Credential.Email(address, "")) { Reset = ResetStep.Ask };

        /// <summary>Sets a new password with the code of that mail, and logs the other devices out.</summary>
        public static Auth PasswordReset(string address, string code, string newPassword) =>
            new(AccountItem, null, false, Credential.Email(address, newPassword))
            {
                Reset = ResetStep.Finish,
                Code = code.Replace('\n', ' '),
            };

        /// <summary>The last login with a credential in the storage, unless a logout has ended that login.</summary>
        public static Auth Stored() => Stored("");

        /// <summary>Also finds a login with a password that the SDK of release 0.3 has stored.</summary>
        /// <param name="hint">The address or the name of that login, since a storage cannot list its keys.</param>
        public static Auth Stored(string hint) => new(AccountItem, null, false, null) { Hint = hint };
    }
}
