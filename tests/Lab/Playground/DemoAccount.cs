using System.Security.Cryptography;
using Microkernel.EndToEnd.Hosts;
using Microkernel.Security.Certificates;

namespace Microkernel.EndToEnd.Playground;

/// <summary>The account for signing in to the console of <c>lab up</c>; it exists only on the lab's hosts.</summary>
internal static class DemoAccount
{
    private static readonly string Password = RandomNumberGenerator.GetHexString(20, lowercase: true);

    /// <summary>Gets the line that says how to sign in.</summary>
    public static string Hint => File.Exists(PasswordFile)
        ? $"cat {Path.GetRelativePath(LabPaths.Repository, PasswordFile)}   to sign in there as 'demo'"
        : "mkctl token create --role admin --name me --lifetime 8h     to sign in there";

    private static string PasswordFile => Path.Combine(UpCommand.LabDirectory, "password");

    /// <summary>Has a host create it at each boot. Only root can give a host accounts of its own.</summary>
    public static void Install(Host host)
    {
        if (Environment.IsPrivilegedProcess)
        {
            PemFiles.WritePrivate(PasswordFile, Password + "\n");
            PemFiles.WritePrivate(Path.Combine(host.Home, "password"), Password + "\n");
        }
    }
}
