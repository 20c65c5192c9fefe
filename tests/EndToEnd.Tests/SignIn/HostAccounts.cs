namespace Microkernel.EndToEnd.Tests.SignIn;

/// <summary>
/// Accounts, groups and a configuration of PAM in a folder. A program sees them in place of the machine's, in a mount
/// namespace of its own.
/// </summary>
internal static class HostAccounts
{
    /// <summary>Of all accounts that have one.</summary>
    public const string Password = "grüne Wiese 7";

    private const string Mount = """
        for name in passwd group shadow pam.d; do mount --bind "$1/$name" "/etc/$name"; done
        shift
        exec "$@"
        """;

    public static void Write(string folder)
    {
        var hash = Subprocess.Run("openssl", "passwd", "-6", Password).Succeeded().Trim();
        // As shadow(5) has them: the hash, the day of its last change, and the day on which the account ends.
        (string Name, int Group, string Hash, string Changed, string Ends)[] accounts =
        [
            ("root", 0, hash, "", ""), ("anna", 100, hash, "", ""), ("otto", 502, hash, "", ""),
            ("vera", 100, hash, "", ""), ("lena", 502, hash, "", ""),
            ("outsider", 100, hash, "", ""), ("blank", 501, "", "", ""), ("locked", 501, "!" + hash, "", ""),
            ("ended", 501, hash, "", "1"), ("stale", 501, hash, "0", ""),
        ];
        var pam = Directory.CreateDirectory(Path.Combine(folder, "pam.d")).FullName;
        File.WriteAllLines(
            Path.Combine(folder, "passwd"),
            accounts.Select((account, id) => $"{account.Name}:x:{id}:{account.Group}::/:/bin/sh"));
        File.WriteAllLines(
            Path.Combine(folder, "shadow"),
            accounts.Select(account => $"{account.Name}:{account.Hash}:{account.Changed}:::::{account.Ends}:"));
        File.WriteAllLines(
            Path.Combine(folder, "group"),
            [
                "root:x:0:", "users:x:100:", "microkernel-admin:x:501:anna", "microkernel-operator:x:502:",
                "microkernel-viewer:x:503:anna,vera",
            ]);
        File.Copy(Path.Combine(Repository.Root, "packaging", "debian", "microkernel-signin.pam"), Path.Combine(
            pam, "microkernel-signin"));
        File.WriteAllText(Path.Combine(pam, "common-auth"), "auth required pam_unix.so nullok\n");
        File.WriteAllText(Path.Combine(pam, "common-account"), "account required pam_unix.so\n");
    }

    /// <summary>Returns the arguments of unshare(1) that run a command with the accounts of a folder.</summary>
    public static string[] Around(string folder, params string[] command) =>
    [
        .. Environment.IsPrivilegedProcess ? (string[])[] : ["--map-root-user"], "--mount", "--propagation", "private",
        "sh", "-ec", Mount, "sh", folder, .. command,
    ];
}
