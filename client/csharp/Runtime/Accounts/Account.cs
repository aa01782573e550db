using System.Collections.Generic;
using System.Linq;
using System.Text;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The account of the player. docs/clients/accounts.md has the rules.</summary>
    public sealed class Account
    {
        private readonly Session _session;

        internal Account(Session session) => _session = session;

        /// <summary>The permanent id; 0 for a visitor.</summary>
        public long Id => _session.Login.AccountId;

        public Task<AccountDescribed> DescribeAsync() => CallAsync(new DescribeAccount());

        /// <summary>Shows a credential again. Call it after CredentialRequired, and repeat the change.</summary>
        public async Task ConfirmAsync(Credential credential)
        {
            LoginAccount proof = await credential.ProveAsync(_session.Loop);
            await _session.RequestAsync(
                new ConfirmCredential { Kind = proof.Kind, Subject = proof.Subject, Secret = proof.Secret });
        }

        /// <summary>Mails a code to the address of the account, unless that address is verified.</summary>
        public Task<AccountDescribed> SendVerificationAsync() => CallAsync(new VerifyEmail { AsksForCode = true });

        public Task<AccountDescribed> VerifyEmailAsync(string code) =>
            CallAsync(new VerifyEmail { Code = Encoding.UTF8.GetBytes(code) });

        /// <summary>The player stays logged in, and keeps its seat.</summary>
        public async Task<AccountDescribed> RenameAsync(string name) =>
            Named(await CallAsync(new RenameAccount { Name = name }));

        /// <summary>Adds a way to log in, such as an e-mail address. A name also becomes that of the account.</summary>
        public async Task<AccountDescribed> LinkAsync(Credential credential)
        {
            LoginAccount proof = await credential.ProveAsync(_session.Loop);
            string subject = proof.Name.Length > 0 && proof.Name != _session.Login.Name ? proof.Name : proof.Subject;
            return Named(
                await CallAsync(new LinkCredential { Kind = proof.Kind, Subject = subject, Secret = proof.Secret }));
        }

        public Task<AccountDescribed> UnlinkAsync(long credentialId) =>
            CallAsync(new UnlinkCredential { CredentialId = credentialId });

        /// <summary>Closes all clients of the account, this one too.</summary>
        public Task ChangePasswordAsync(string oldPassword, string newPassword) => CloseAsync(
            RefusalCode.AccountLoggedOut, new ChangePassword
            {
                OldPassword = Encoding.UTF8.GetBytes(oldPassword),
                NewPassword = Encoding.UTF8.GetBytes(newPassword),
            });

        public Task LogOutEverywhereAsync() => CloseAsync(RefusalCode.AccountLoggedOut, new LogOutEverywhere());

        public async Task DeleteAsync()
        {
            await CloseAsync(RefusalCode.OwnerDeleted, new DeleteAccount());
            _session.Login.OnLogout();
        }

        /// <summary>The notice of the master may arrive after the reply.</summary>
        private AccountDescribed Named(AccountDescribed account)
        {
            _session.Login.OnRenamed(account.Name);
            return account;
        }

        /// <summary>The application does not know the credential of a guest, so the SDK shows it.</summary>
        private async Task<AccountDescribed> CallAsync(IRequest<AccountDescribed> call)
        {
            try
            {
                return await _session.RequestAsync(call);
            }
            catch (RefusalException refusal)
                when (refusal.Code == RefusalCode.CredentialRequired && _session.Login.Device is Credential device)
            {
                try
                {
                    await ConfirmAsync(device);
                }
                catch (RefusalException failure) when (failure.Code == RefusalCode.CredentialWrong)
                {
                    // The device has been unlinked, so the application must show another credential.
                    throw refusal;
                }
                return await _session.RequestAsync(call);
            }
        }

        private async Task CloseAsync(RefusalCode closing, IRequest<AccountDescribed> call)
        {
            try
            {
                await CallAsync(call);
            }
            catch (RefusalException refusal) when (refusal.Code == closing)
            {
                // The closing that the call causes has overtaken its reply.
            }
        }
    }

    /// <summary>The public names of accounts.</summary>
    public sealed class Profiles
    {
        private const int ProfilesPerCall = 200;

        private readonly Session _session;

        internal Profiles(Session session) => _session = session;

        /// <summary>Leaves out the accounts that do not exist.</summary>
        public async Task<IReadOnlyList<ProfilesReadProfilesEntry>> ReadAsync(params long[] accountIds)
        {
            var ids = accountIds.Select(id => new ReadProfilesAccountsEntry { AccountId = id }).ToList();
            var profiles = new List<ProfilesReadProfilesEntry>();
            for (int start = 0; start < ids.Count; start += ProfilesPerCall)
            {
                var call = new ReadProfiles { Accounts = ids.Skip(start).Take(ProfilesPerCall).ToList() };
                profiles.AddRange((await _session.RequestAsync(call)).Profiles);
            }
            return profiles;
        }

        public async Task<ProfilesReadProfilesEntry?> FindAsync(string name) =>
            (await _session.RequestAsync(new FindProfile { Name = name })).Profiles.FirstOrDefault();
    }
}
