using System.Collections;
using System.Text;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Model;

namespace Microkernel.SignIn.Passwords;

/// <summary>
/// Checks each password in a process of its own, which is this program again: modules of PAM and NSS may hang, crash,
/// and are not made for threads. The process reads what to check, name, password, origin and the rules of groups,
/// separated by NUL.
/// </summary>
internal sealed class PasswordProcess(RoleGroups groups, TimeProvider time) : IDisposable
{
    public const string Argument = "--check-password";

    /// <summary>PAM_MAX_RESP_SIZE.</summary>
    private const int PasswordBytesMax = 512;

    private const string WithPassword = "password", AccountOnly = "account";

    private const int AtOnceMax = 4;
    private const int Accepted = 0, Refused = 10, Expired = 11, Unavailable = 12, NotFound = 13;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Every refusal takes at least so long, so that its time does not tell which accounts there are.
    /// </summary>
    private static readonly TimeSpan RefusalDelay = TimeSpan.FromSeconds(2);

    private readonly SemaphoreSlim _room = new(AtOnceMax);

    /// <summary>
    /// In the checking process: writes role, digest and name, or why not, as the last line, and returns the exit code.
    /// </summary>
    public static int Serve()
    {
        ProcessHardening.Apply(alsoChildren: true);
        using var input = Console.OpenStandardInput();
        var request = InputText.Read(input, "stdin", Limits.InputCharacters);
        if (request.Split('\0') is not [var check, var name, var password, var origin, .. var rules])
        {
            return 2;
        }

        var (code, answer) = Check(name, check == AccountOnly ? null : password, origin, new RoleGroups(rules));
        using var output = Console.OpenStandardOutput();
        // Modules may have printed something.
        output.Write(Encoding.UTF8.GetBytes($"\n{answer}"));
        return code;
    }

    /// <exception cref="RefusalException">The password is wrong or cannot be checked, or its account has no
    /// role.</exception>
    public async Task<Person> CheckAsync(string name, string password, string origin)
    {
        var delay = Task.Delay(RefusalDelay, time);
        var (code, answer) = password.Length == 0 || password.Contains('\0', StringComparison.Ordinal)
            || Encoding.UTF8.GetByteCount(password) > PasswordBytesMax
            ? (Refused, $"the password is empty, or has a NUL or more than {PasswordBytesMax} bytes")
            : await RunAsync(string.Join('\0', [WithPassword, name, password, origin, .. groups.Rules]));
        if (code == Accepted && answer.Split(' ', 3) is [var role, var digest, var account] && Person.IsName(account))
        {
            return new Person(account, role) { Stamp = $"{origin} {digest}" };
        }

        await delay;
        throw code switch
        {
            Refused => new RefusalException(
                StatusCode.Unauthenticated, "the name or the password is wrong, or the account may not use the console",
                answer),
            Expired => new RefusalException(
                StatusCode.PermissionDenied, "your password has expired: change it on the host", answer),
            _ => new RefusalException(
                StatusCode.Unavailable, "passwords cannot be checked now: the log of microkernel-signin says why",
                answer),
        };
    }

    /// <summary>Returns the role that somebody who has signed in would get now; empty for none.</summary>
    /// <exception cref="RefusalException">That cannot be checked.</exception>
    public async Task<string> ReviewAsync(string name, string stamp)
    {
        var origin = stamp.Split(' ')[0];
        var (code, answer) = await RunAsync(string.Join('\0', [AccountOnly, name, "", origin, .. groups.Rules]));
        return code switch
        {
            Accepted when answer.Split(' ') is [var role, var digest, ..] && stamp == $"{origin} {digest}" => role,
            Accepted or Refused or Expired => "",
            // A directory that does not answer has no accounts either.
            NotFound when !stamp.EndsWith(HostAccount.NoLocalPassword, StringComparison.Ordinal) => "",
            _ => throw new RefusalException(StatusCode.Unavailable, "accounts cannot be checked now", answer),
        };
    }

    public void Dispose() => _room.Dispose();

    private static (int Code, string Answer) Check(string name, string? password, string origin, RoleGroups groups)
    {
        // PAM comes last: strangers shall neither guess the passwords of accounts without a role, nor have them locked.
        if (HostAccount.Find(name) is not { } account)
        {
            return (password is null ? NotFound : Refused, "there is no such account");
        }

        if (groups.RoleOf(account.IsMember) is not { } role)
        {
            return (Refused, $"{account.Name} is in none of the groups {string.Join(", ", groups.Rules)}");
        }

        // pam_faillock takes a check of the account for a login, and would forget the failed ones.
        var wouldLiftLock = password is null && new FileInfo($"/run/faillock/{name}") is { Exists: true, Length: > 0 };
        return (wouldLiftLock ? null : Pam.Authenticate(account.Name, password, origin)) switch
        {
            null => (Accepted, $"{role} {account.PasswordDigest()} {account.Name}"),
            { IsUnavailable: true } failure => (Unavailable, $"PAM cannot check {account.Name}: {failure.Text}"),
            var failure => (failure.IsExpired ? Expired : Refused, $"PAM refuses {account.Name}: {failure.Text}"),
        };
    }

    private async Task<(int Code, string Answer)> RunAsync(string input)
    {
        using var deadline = new CancellationTokenSource(Timeout, time);
        if (!await _room.WaitAsync(Timeout))
        {
            return (-1, $"{AtOnceMax} earlier checks have not ended");
        }

        try
        {
            var run = new ToolRun
            {
                Path = ProgramReplacement.OwnPath,
                Arguments = [Argument],
                Input = input,
                SeparateOutput = true,
                // Modules have settings there, as KRB5_CONFIG.
                Environment = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
                    .ToDictionary(variable => (string)variable.Key, variable => (string?)variable.Value ?? ""),
            };
            var result = await Tool.RunAsync(run, deadline.Token);
            return result.ExitCode is Accepted or Refused or Expired or Unavailable or NotFound
                ? (result.ExitCode, result.StandardOutput.Split('\n')[^1])
                : (-1, $"the check {result.Ending}: {result.Output}");
        }
        catch (ToolStartException e)
        {
            return (-1, e.Message);
        }
        finally
        {
            _room.Release();
        }
    }
}
