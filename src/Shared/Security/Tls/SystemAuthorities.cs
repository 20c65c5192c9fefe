using System.Runtime.InteropServices;
using System.Security.Cryptography.X509Certificates;

namespace Microkernel.Security.Tls;

/// <summary>Keeps .NET from reading the certificate authorities of the host, which vouch for no cluster.</summary>
/// <remarks>
/// .NET reads them all inside the first TLS handshake, and again whenever its copy is five minutes old, even if the
/// handshake trusts other authorities. That takes seconds on a slow host. These methods change the C library's
/// environment, which is not thread-safe, so call them at the start of a program.
/// </remarks>
public static partial class SystemAuthorities
{
    // OpenSSL's names for where they are; SSL_CTX_load_verify_locations(3).
    private static readonly string[] Variables = ["SSL_CERT_FILE", "SSL_CERT_DIR"];

    /// <summary>Points OpenSSL at no authorities, without the cost of loading that library.</summary>
    public static void Ignore()
    {
        foreach (var variable in Variables)
        {
            // After its first change, .NET keeps its own copy of the environment, and Process.Start passes that on.
            Environment.SetEnvironmentVariable(variable, Environment.GetEnvironmentVariable(variable));
        }

        foreach (var variable in Variables)
        {
            _ = SetNative(variable, "/nonexistent", overwrite: 1);
        }
    }

    /// <summary>Does the same for a process that calls execv(3), which passes the C library's environment on.</summary>
    public static void IgnoreAndRestoreEnvironment()
    {
        Ignore();

        // .NET remembers where it looked the first time.
        using var store = new X509Store(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
        _ = store.Certificates;

        foreach (var variable in Variables)
        {
            _ = Environment.GetEnvironmentVariable(variable) is { } value
                ? SetNative(variable, value, overwrite: 1)
                : UnsetNative(variable);
        }
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetNative(string name, string value, int overwrite);

    [LibraryImport("libc", EntryPoint = "unsetenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int UnsetNative(string name);
}
