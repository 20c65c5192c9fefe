using System.Runtime.InteropServices;

namespace Microkernel.Cli.Connection;

/// <summary>
/// The certificate authorities of the host: they vouch for no cluster, and TLS reads them all the same, which takes
/// longer than most commands.
/// </summary>
internal static partial class SystemAuthorities
{
    // OpenSSL's names for where they are; SSL_CTX_load_verify_locations(3).
    private static readonly string[] Variables = ["SSL_CERT_FILE", "SSL_CERT_DIR"];

    /// <summary>
    /// Has them left unread. To be called before anything else: the environment is not made for threads.
    /// </summary>
    public static void Ignore()
    {
        foreach (var variable in Variables)
        {
            // From the first change on the runtime has the variables by itself, and so have programs that it starts.
            Environment.SetEnvironmentVariable(variable, Environment.GetEnvironmentVariable(variable));
        }

        foreach (var variable in Variables)
        {
            _ = SetNative(variable, "/nonexistent", overwrite: 1);
        }
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetNative(string name, string value, int overwrite);
}
